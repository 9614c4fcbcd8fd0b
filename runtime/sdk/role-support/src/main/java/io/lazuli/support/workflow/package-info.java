/**
 * Runs the code of workflow roles, in the cloud and in the testkit. A worker calls
 * {@link io.lazuli.support.workflow.WorkflowCode}, and a context calls {@link io.lazuli.support.workflow.WorkflowClient}. Nothing
 * here knows the protocol of hubs.
 */
package io.lazuli.support.workflow;
