package io.lazuli.api;

/**
 * What a caller must be allowed on the {@link Target} of an endpoint, to use it. Each permission includes those before it, but
 * {@link #READ} does not include {@link #RUN}.
 */
public enum Permission {
    /** The endpoint needs no token. */
    NONE,
    /** Of a runner: lists and runs saved reports, whose results are data. */
    RUN,
    /** Of a reader: sees states, logs and bills, but neither keys, secrets nor data. */
    READ,
    /** Of an operator: deploys, scales, starts jobs, reads and writes data. In the cloud's scope it also drains nodes. */
    OPERATE,
    /** Of an owner: deletes, grants, sees keys. In the cloud's scope it also decides on money, backups and the loss of nodes. */
    OWN;

    public boolean includes(Permission needed) {
        return compareTo(needed) >= 0 && !(this == READ && needed == RUN);
    }
}
