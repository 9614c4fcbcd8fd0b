/** What a {@link io.lazuli.role.WorkflowRole} is written with, and what other roles reach its workflows with. */
package io.lazuli.role.workflow;
