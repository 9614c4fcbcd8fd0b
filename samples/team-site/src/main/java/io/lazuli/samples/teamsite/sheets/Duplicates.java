package io.lazuli.samples.teamsite.sheets;

import java.util.HashMap;
import java.util.Map;

/** What becomes of a row that is in the list already, or earlier in the file. An empty cell never empties one. */
enum Duplicates {
    KEEP("Skip those that bring nothing new, and add the others"),
    SKIP("Skip them"),
    FILL("Fill in the empty cells of the existing row"),
    UPDATE("Update the existing row"),
    ADD("Add them anyway");

    private final String label;

    Duplicates(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    boolean changes() {
        return this == FILL || this == UPDATE;
    }

    /** Those values of a duplicate that a row takes. */
    Map<Long, String> taken(Map<Long, String> row, Map<Long, String> duplicate) {
        Map<Long, String> taken = new HashMap<>(duplicate);
        switch (this) {
            case KEEP, SKIP, ADD -> taken.clear();
            case FILL -> taken.keySet().removeIf(row::containsKey);
            case UPDATE -> { }
        }
        return taken;
    }
}
