package io.lazuli.monitor.load;

/**
 * The requests that one gateway has routed to one role.
 *
 * @param serial differs after the gateway has forgotten the role and begun to count anew
 */
public record RoleTally(String deployment, String role, long serial, RequestTally tally) {}
