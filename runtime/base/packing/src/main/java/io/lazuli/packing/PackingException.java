package io.lazuli.packing;

/** A folder or an archive makes no package. The message is one line for the person who deploys. */
public final class PackingException extends Exception {

    private enum Reason { TOO_LARGE, LACKS_BUILD, OTHER }

    private final Reason reason;

    public PackingException(String message) {
        this(message, Reason.OTHER);
    }

    private PackingException(String message, Reason reason) {
        super(message.replaceAll("\\p{Cc}", "?"));
        this.reason = reason;
    }

    static PackingException tooLarge(String message) {
        return new PackingException(message, Reason.TOO_LARGE);
    }

    /** The folder lacks libraries, or what a build would make. */
    static PackingException lacksBuild(String message) {
        return new PackingException(message, Reason.LACKS_BUILD);
    }

    boolean lacksBuild() {
        return reason == Reason.LACKS_BUILD;
    }

    public boolean isTooLarge() {
        return reason == Reason.TOO_LARGE;
    }
}
