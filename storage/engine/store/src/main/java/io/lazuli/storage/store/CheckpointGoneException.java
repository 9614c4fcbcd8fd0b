package io.lazuli.storage.store;

/** A {@link RowCheckpoint} has ended for good, or the node that keeps a part of it is lost. Only a new one helps. */
public final class CheckpointGoneException extends RuntimeException {

    public CheckpointGoneException(String message) {
        super(message, null, false, false);
    }
}
