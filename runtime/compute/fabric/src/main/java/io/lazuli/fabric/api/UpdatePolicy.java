package io.lazuli.fabric.api;

/**
 * How careful an update is.
 *
 * @param pauseAfterDomains after so many update domains it waits to be resumed; 0 for never
 * @param minReadyMillis a new instance is healthy when it has been Ready for so long
 * @param healthTimeoutMillis how long its code may take to become Ready; 0 for the role's start timeout
 */
public record UpdatePolicy(int pauseAfterDomains, long minReadyMillis, long healthTimeoutMillis) {

    /** An instance's update domain is its index modulo this. Stored updates depend on it. */
    public static final int UPDATE_DOMAINS = 5;
    public static final UpdatePolicy DEFAULT = new UpdatePolicy(0, 2_000, 0);
}
