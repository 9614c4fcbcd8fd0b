package io.lazuli.monitor.charts;

/** Names a role in the cloud. */
record RoleKey(String deployment, String role) {}
