/** Takes orders for builds, queues them, gives each to a node, and keeps their logs and results. */
package io.lazuli.builder.control;
