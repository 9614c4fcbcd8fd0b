package io.lazuli.cli.terminal;

import java.util.Locale;

/** CPU for people, in the unit of {@code resources.cpu}. */
public final class Cores {

    private static final double MILLICORES = 1_000;

    private Cores() {}

    /** Such as {@code 0.25}. */
    public static String of(long millicores) {
        return String.format(Locale.ROOT, "%.2f", millicores / MILLICORES);
    }
}
