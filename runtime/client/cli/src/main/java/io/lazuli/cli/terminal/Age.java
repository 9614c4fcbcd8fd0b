package io.lazuli.cli.terminal;

import java.time.Duration;

/** Lengths of time as tables show them. */
public final class Age {

    private Age() {}

    /** In the largest unit that gives at least 2. */
    public static String of(long millis) {
        Duration age = Duration.ofMillis(Math.max(0, millis));
        if (age.toHours() >= 48) {
            return age.toDays() + "d";
        }
        if (age.toMinutes() >= 120) {
            return age.toHours() + "h";
        }
        return age.toSeconds() >= 120 ? age.toMinutes() + "m" : age.toSeconds() + "s";
    }
}
