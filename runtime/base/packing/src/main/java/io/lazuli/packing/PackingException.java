package io.lazuli.packing;

/** A folder or an archive makes no package. The message is one line for the person who deploys. */
public final class PackingException extends Exception {

    private final boolean tooLarge;

    public PackingException(String message) {
        this(message, false);
    }

    private PackingException(String message, boolean tooLarge) {
        super(message.replaceAll("\\p{Cc}", "?"));
        this.tooLarge = tooLarge;
    }

    static PackingException tooLarge(String message) {
        return new PackingException(message, true);
    }

    public boolean isTooLarge() {
        return tooLarge;
    }
}
