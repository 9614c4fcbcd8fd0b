package io.lazuli.database.model;

/** How close a disk's free space is to the store's reserve. */
public enum DiskPressure {
    AMPLE,
    /** Transactions are read-only unless they ask for more, so that people can still delete. */
    LOW,
    /** The store's reserve is next. Sessions that make the database grow are ended, whatever they ask for. */
    FULL
}
