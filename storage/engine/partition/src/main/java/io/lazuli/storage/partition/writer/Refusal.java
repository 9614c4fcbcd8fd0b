package io.lazuli.storage.partition.writer;

import io.lazuli.storage.model.StorageErrorCode;

/** An answer by which a partition refuses a request. */
public interface Refusal {

    StorageErrorCode error();

    /**
     * True if the reason ends by itself, because the partition moves, starts or fails: the same request is welcome again in
     * a moment. False if it was decided, and if the partition has too much to do.
     */
    boolean askAgain();
}
