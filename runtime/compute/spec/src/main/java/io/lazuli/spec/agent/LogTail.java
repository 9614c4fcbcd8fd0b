package io.lazuli.spec.agent;

import java.nio.charset.StandardCharsets;

/**
 * The last lines of a log.
 *
 * @param endOffset the offset in the log behind the text
 */
public record LogTail(String text, long endOffset) {

    public static final LogTail EMPTY = new LogTail("", 0);

    /** What it has of the log from this offset on. */
    public String from(long offset) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int length = Math.clamp(endOffset - offset, 0, bytes.length);
        return new String(bytes, bytes.length - length, length, StandardCharsets.UTF_8);
    }
}
