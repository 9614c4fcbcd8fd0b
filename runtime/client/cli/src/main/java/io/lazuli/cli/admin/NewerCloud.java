package io.lazuli.cli.admin;

import io.lazuli.kernel.FormatLevel;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Remembers for this process whether a node was newer than the command line, which {@code lazuli upgrade} does not replace. */
public final class NewerCloud {

    private static final AtomicInteger HIGHEST_LEVEL = new AtomicInteger();

    private NewerCloud() {}

    static void heard(String formatLevel) {
        if (formatLevel.matches("\\d{1,5}")) {
            HIGHEST_LEVEL.accumulateAndGet(Integer.parseInt(formatLevel), Math::max);
        }
    }

    public static Optional<String> note() {
        int own = FormatLevel.UNDERSTOOD.highest();
        return Optional.of(HIGHEST_LEVEL.get()).filter(level -> level > own)
                .map(level -> "lazuli: note: this command line (format level " + own + ") is older than the nodes (" + level
                        + "); use the new version for new commands, backups and restores, and install it after"
                        + " 'lazuli upgrade finish'");
    }
}
