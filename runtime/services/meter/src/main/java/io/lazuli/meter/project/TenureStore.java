package io.lazuli.meter.project;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Keeps the tenures of each owner, the oldest first. Its methods block. */
public interface TenureStore {

    /** False until all nodes know projects. */
    boolean isAvailable();

    NavigableMap<String, List<Tenure>> all();

    List<Tenure> of(String owner);

    /** @param change free of side effects */
    void update(String owner, UnaryOperator<List<Tenure>> change);

    /** Adds those of a backup. Of two tenures of one payer that follow each other, the earlier one stays. */
    default void merge(String owner, List<Tenure> saved) {
        update(owner, present -> {
            List<Tenure> merged = new ArrayList<>();
            Stream.concat(saved.stream(), present.stream()).sorted(Comparator.comparingLong(Tenure::fromMillis)).forEach(next -> {
                if (merged.isEmpty() || !merged.getLast().payer().equals(next.payer())) {
                    merged.add(next);
                }
            });
            return merged;
        });
    }
}
