package io.lazuli.storage.partition.writer;

/**
 * What front ends ask of a partition. If no answer comes, or one that {@linkplain Refusal#askAgain passes}, it may have to
 * be sent again.
 */
public interface PartitionRequest {

    /** The partition's id as text: which entity is meant. */
    String entityId();

    /**
     * Names a change, so that the partition recognises it when it is sent again ({@link Calls}). 0 is no name: of reads, of
     * what changes nothing the second time, and of requests from nodes that give no names.
     */
    default long call() {
        return 0;
    }

    /** Whether it may be sent again though it may have been done. */
    boolean repeatable();

    /**
     * Whether whoever asks must not hear that nothing was done when it may have been done. Not so for reads, and for what does no
     * harm if it is done twice.
     */
    default boolean changes() {
        return call() != 0;
    }

    /** Whether its answer may take long where nothing is wrong. It is then sent again only when something has changed. */
    default boolean waits() {
        return false;
    }

    /** As what the partition counts it if it succeeds. */
    default Transaction transaction() {
        return Transaction.NONE;
    }
}
