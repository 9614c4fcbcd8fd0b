package io.lazuli.packing.image;

/** An image cannot be used. The message is one line for the person who deploys. */
public final class ImageException extends Exception {

    private static final int MAX_QUOTED_CHARS = 200;

    private final boolean tooLarge;

    public ImageException(String message) {
        this(message, false);
    }

    private ImageException(String message, boolean tooLarge) {
        super(printable(message));
        this.tooLarge = tooLarge;
    }

    public static ImageException tooLarge(String message) {
        return new ImageException(message, true);
    }

    public boolean isTooLarge() {
        return tooLarge;
    }

    /** Makes a text of an image or a registry fit for a message. */
    public static String quote(String text) {
        return "'" + printable(text.length() > MAX_QUOTED_CHARS ? text.substring(0, MAX_QUOTED_CHARS) + "..." : text) + "'";
    }

    static String printable(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}]", "?");
    }
}
