package io.lazuli.support.entity;

import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Checked by the sender, and again by its node. Each check throws an {@link IllegalArgumentException}. */
public final class EntityLimits {

    public static final int MAX_NAME_BYTES = 512;
    public static final int MAX_MESSAGE_BYTES = 256 << 10;
    public static final Duration MAX_TIMEOUT = Duration.ofMinutes(5);
    public static final Duration MAX_DELAY = Duration.ofDays(36_525);
    /** How long a reminder's command may take. It comes again after this, then after twice as long each time. */
    public static final long REMINDER_TIMEOUT_MILLIS = 15_000;
    private static final int MAX_REMINDER_DOUBLINGS = 8;

    private EntityLimits() {}

    public static String key(String key) {
        return name("a key", key);
    }

    public static String reminder(String name) {
        return name("the name of a reminder", name);
    }

    public static byte[] message(byte[] json) {
        if (json.length > MAX_MESSAGE_BYTES) {
            throw new IllegalArgumentException("a message has at most " + MAX_MESSAGE_BYTES + " bytes, not " + json.length);
        }
        return json;
    }

    public static long timeoutMillis(Duration timeout) {
        if (timeout.compareTo(MAX_TIMEOUT) > 0 || timeout.isNegative() || timeout.toMillis() < 1) {
            throw new IllegalArgumentException("a timeout is 1 ms to " + MAX_TIMEOUT.toMinutes() + " min, not " + timeout);
        }
        return timeout.toMillis();
    }

    public static long delayMillis(Duration delay) {
        if (delay.compareTo(MAX_DELAY) > 0) {
            throw new IllegalArgumentException("a reminder's delay is at most 100 years, not " + delay.toDays() + " days");
        }
        return delay.isNegative() ? 0 : delay.toMillis();
    }

    /** From a reminder's attempt to the next. @param attempts before this one */
    public static long reminderBackoffMillis(int attempts) {
        return REMINDER_TIMEOUT_MILLIS << Math.min(attempts, MAX_REMINDER_DOUBLINGS);
    }

    /** Half a surrogate pair would become a question mark, and so another name. */
    private static String name(String what, String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        if (bytes.length == 0 || bytes.length > MAX_NAME_BYTES || !new String(bytes, StandardCharsets.UTF_8).equals(name)) {
            throw new IllegalArgumentException(what + " must be Unicode text of 1 to " + MAX_NAME_BYTES + " bytes in UTF-8");
        }
        return name;
    }
}
