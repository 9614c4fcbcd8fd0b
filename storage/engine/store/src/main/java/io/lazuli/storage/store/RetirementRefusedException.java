package io.lazuli.storage.store;

/** A storage node cannot be given up now; the message is a sentence that says why, for a person. */
public final class RetirementRefusedException extends RuntimeException {

    public RetirementRefusedException(String reason) {
        super(reason);
    }
}
