package io.lazuli.api.backup;

import java.util.List;

/**
 * A part of a listing. It may have no values and still be followed by more.
 *
 * @param next the cursor of the next page; empty after the last one. The cursor of the first page is empty, too
 */
public record Page<T>(List<T> values, String next) {

    public static <T> Page<T> last(List<T> values) {
        return new Page<>(values, "");
    }

    public boolean hasNext() {
        return !next.isEmpty();
    }
}
