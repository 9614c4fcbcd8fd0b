package io.lazuli.monitor.charts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Gathers samples into minutes, and says when those are to be stored. It does no I/O. One thread. */
final class MinuteBuffer {

    /** So many minutes in which nothing has happened are stored together. */
    static final int MAX_QUIET_MINUTES = 5;

    record Minute(long startMillis, Map<Subject, Period> periods) {}

    private record Counts(long instances, long queueLength) {}

    private final List<Minute> finished = new ArrayList<>();
    private Minute open = new Minute(0, Map.of());
    private Map<Subject, Counts> lastCounts = Map.of();

    /** Gives the minutes that are to be stored now, and forgets them. */
    List<Minute> add(long atMillis, Map<Subject, Map<String, Figures>> sample) {
        long startMillis = Ring.MINUTES.startOf(atMillis);
        List<Minute> due = startMillis == open.startMillis() ? List.of() : finish();
        Map<Subject, Period> periods = new HashMap<>(startMillis == open.startMillis() ? open.periods() : Map.of());
        sample.forEach((subject, series) -> {
            if (!series.isEmpty()) {
                periods.merge(subject, new Period(startMillis, series), (period, more) -> period.merge(series));
            }
        });
        open = new Minute(startMillis, periods);
        return due;
    }

    private List<Minute> finish() {
        if (!open.periods().isEmpty()) {
            finished.add(open);
        }
        Map<Subject, Counts> counts = new HashMap<>();
        open.periods().forEach((subject, period) -> {
            Figures total = period.series().getOrDefault(Subject.TOTAL, Figures.UNKNOWN);
            counts.put(subject, new Counts(total.instances().peak(), total.queueLength().peak()));
        });
        boolean quiet = counts.equals(lastCounts) && open.periods().values().stream()
                .flatMap(period -> period.series().values().stream()).allMatch(figures -> figures.requests().requests() == 0);
        lastCounts = counts;
        if (quiet && finished.size() < MAX_QUIET_MINUTES) {
            return List.of();
        }
        List<Minute> due = List.copyOf(finished);
        finished.clear();
        return due;
    }
}
