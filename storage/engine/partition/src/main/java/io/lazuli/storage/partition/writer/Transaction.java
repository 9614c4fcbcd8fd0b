package io.lazuli.storage.partition.writer;

/** As what a request to a partition is metered if it succeeds. */
public enum Transaction {
    /** Upkeep, a further part of a request, or a read, which front ends count. */
    NONE,
    WRITE,
    DELETE
}
