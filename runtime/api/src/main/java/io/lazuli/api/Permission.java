package io.lazuli.api;

/** What a caller must be allowed, to use an endpoint. Each permission includes those before it. */
public enum Permission {
    /** The endpoint needs no token. */
    NONE,
    /** Looks at the cloud, and changes nothing. */
    READ,
    /** Runs what the cloud is for: deploys, scales, starts jobs, sends messages, drains nodes. */
    OPERATE,
    /** Decides on the cloud itself: accounts and their keys, money, backups, the loss of nodes. */
    OWN;

    public boolean includes(Permission needed) {
        return compareTo(needed) >= 0;
    }
}
