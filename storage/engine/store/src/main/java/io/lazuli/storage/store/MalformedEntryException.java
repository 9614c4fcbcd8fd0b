package io.lazuli.storage.store;

/** Stored or replicated bytes that this version cannot have written: going on would let replicas differ, so the replica stops. */
public final class MalformedEntryException extends RuntimeException {

    public MalformedEntryException(String message) {
        super(message);
    }
}
