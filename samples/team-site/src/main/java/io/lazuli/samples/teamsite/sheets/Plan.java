package io.lazuli.samples.teamsite.sheets;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What an import does with each row of its file.
 *
 * @param changes what the file has for rows of the list, by their ids
 * @param faults the rows that cannot be imported
 * @param duplicates the rows that surely are another one, or of which the person has said so
 * @param skipped those of them of which nothing gets into the list
 * @param similar the rows that may be another one
 */
record Plan(List<Map<Long, String>> additions, Map<Long, Change> changes, List<Remark> faults, List<Remark> duplicates,
        List<Remark> skipped, List<Remark> similar) {
    /**
     * @param rowId of the list's row that the remark is about, or 0
     * @param field in which the person decides about a similar row, or empty
     */
    record Remark(Sheet.Line line, String cause, long rowId, String field) {
        Remark(Sheet.Line line, String cause) {
            this(line, cause, 0, "");
        }
    }

    /** @param fills count only for empty cells */
    record Change(Map<Long, String> fills, Map<Long, String> updates) {
        /** What a row with these cells takes. */
        Map<Long, String> valuesFor(Map<Long, String> cells) {
            Map<Long, String> values = Duplicates.FILL.taken(cells, fills);
            values.putAll(updates);
            return values;
        }
    }

    Plan() {
        this(new ArrayList<>(), new TreeMap<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    /** The rows of which nothing gets into the list, in their order. */
    List<Remark> leftOut() {
        return Stream.concat(faults.stream(), skipped.stream()).sorted(Comparator.comparing(remark -> remark.line().number()))
                .toList();
    }
}
