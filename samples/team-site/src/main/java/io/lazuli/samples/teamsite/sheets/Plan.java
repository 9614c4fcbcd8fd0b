package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.customers.Likeness;
import io.lazuli.samples.teamsite.lists.Rows;
import io.lazuli.samples.teamsite.lists.TeamList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What an import does with each row of its file.
 *
 * @param changes what the file has for rows of the list, by their ids
 * @param faults the rows that cannot be imported
 */
record Plan(Duplicates handling, List<Map<Long, String>> additions, Map<Long, Map<Long, String>> changes, List<Remark> faults,
        List<Remark> duplicates) {
    /** @param rowId of the list's row that the remark is about, or 0 */
    record Remark(Sheet.Line line, String cause, long rowId) {}

    /** A row of the list. */
    record Existing(long id, String title) {}

    /** @param values those that go to the row; for a row of the list they are at first empty */
    private record Original(long rowId, String name, Map<Long, String> values) {}

    /**
     * @param keys of a row's values; none if duplicates are of no interest
     * @param ofSeveral the keys that more than one row of the list has
     */
    static Plan of(TeamList list, List<RowReader.Entry> entries, Function<Map<Long, String>, List<Likeness.Key>> keys,
            Map<Likeness.Key, Existing> existing, Set<Likeness.Key> ofSeveral, Duplicates handling) {
        Plan plan = new Plan(handling, new ArrayList<>(), new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
        Map<Likeness.Key, Original> originals = new HashMap<>();
        Map<Existing, Original> ofList = new HashMap<>();
        existing.forEach((key, row) -> originals.put(key,
                ofList.computeIfAbsent(row,
                        any -> new Original(row.id(), "“" + row.title() + "” in the list", new HashMap<>()))));
        for (RowReader.Entry entry : entries) {
            if (entry.fault().isEmpty()) {
                plan.place(list, entry, keys.apply(entry.values()), originals, ofSeveral);
            } else {
                plan.faults.add(new Remark(entry.line(), entry.fault(), 0));
            }
        }
        return plan;
    }

    private void place(TeamList list, RowReader.Entry entry, List<Likeness.Key> keys, Map<Likeness.Key, Original> originals,
            Set<Likeness.Key> ofSeveral) {
        Optional<Likeness.Key> shared = keys.stream().filter(originals::containsKey)
                .sorted(Comparator.comparing(ofSeveral::contains)).findFirst();
        if (shared.filter(ofSeveral::contains).isPresent() && (handling == Duplicates.FILL || handling == Duplicates.UPDATE)) {
            faults.add(new Remark(entry.line(), "Several rows of the list have the same " + shared.get().what()
                    + ", so it is not clear which one to change.", 0));
            return;
        }
        Original original;
        if (shared.isEmpty() || handling == Duplicates.ADD) {
            try {
                Rows.requireValues(list.columns(), entry.values());
            } catch (Refusal e) {
                faults.add(new Remark(entry.line(), e.getMessage(), 0));
                return;
            }
            original = new Original(0, "“" + entry.values().get(list.title().id()) + "” earlier in the file", entry.values());
            additions.add(entry.values());
        } else {
            original = originals.get(shared.get());
            original.values().putAll(handling.taken(original.values(), entry.values()));
            if (original.rowId() != 0 && handling != Duplicates.SKIP) {
                changes.put(original.rowId(), original.values());
            }
        }
        shared.ifPresent(key -> duplicates.add(new Remark(entry.line(),
                "It has the same " + key.what() + " as " + originals.get(key).name() + ".", originals.get(key).rowId())));
        // The keys of a skipped row are in no row of the list afterwards.
        if (shared.isEmpty() || handling != Duplicates.SKIP) {
            keys.forEach(key -> originals.putIfAbsent(key, original));
        }
    }

    /** The rows of which nothing gets into the list, in their order. */
    List<Remark> leftOut() {
        return Stream.concat(faults.stream(), handling == Duplicates.SKIP ? duplicates.stream() : Stream.empty())
                .sorted(Comparator.comparing(remark -> remark.line().number())).toList();
    }
}
