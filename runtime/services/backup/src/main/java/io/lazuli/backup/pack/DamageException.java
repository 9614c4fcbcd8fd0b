package io.lazuli.backup.pack;

/** Something in the destination is missing, or is not what was written. A destination that does not answer is no damage. */
public final class DamageException extends RuntimeException {

    public DamageException(String message) {
        super(message);
    }
}
