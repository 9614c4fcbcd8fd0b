package io.lazuli.backup;

import java.util.HashSet;
import java.util.Set;

/**
 * Decides which generations of one series stay, from the newest to the oldest. These are {@code keep} whole ones, and up to
 * twice as many others among and after them. Pure.
 */
final class Retention {

    private final int keep;
    /** The items whose data all counted generations lack. */
    private final Set<String> lackedByAll = new HashSet<>();
    private int whole;
    private int others;

    Retention(int keep) {
        this.keep = keep;
    }

    /** Beyond the newest that are not whole, one stays only as the last backup of an item. */
    boolean keeps(Generation generation) {
        return whole < keep && (generation.gaps().isEmpty() || others < keep
                || (others - keep < keep && !generation.missingItems().keySet().containsAll(lackedByAll)));
    }

    /** Notes a generation that stays, and that can take the place of older ones. */
    void count(Generation generation) {
        if (whole + others == 0) {
            lackedByAll.addAll(generation.missingItems().keySet());
        }
        lackedByAll.retainAll(generation.missingItems().keySet());
        if (generation.gaps().isEmpty()) {
            whole++;
        } else {
            others++;
        }
    }
}
