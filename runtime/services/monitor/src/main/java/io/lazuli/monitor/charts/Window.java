package io.lazuli.monitor.charts;

import io.lazuli.api.ApiException;
import io.lazuli.api.monitor.ChartApi;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The steps of a chart. They begin at multiples of their length, so a later reading has the same ones. */
record Window(long fromMillis, long toMillis, long stepMillis) {

    private static final int HOUR_MINUTES = 60;
    private static final int DAY_STEP_MINUTES = 5;

    /**
     * Its last step has the last minute that is over.
     *
     * @param stepMinutes null for the range's usual one
     * @throws ApiException if the step does not suit the range
     */
    static Window of(ChartApi.ChartRange range, Integer stepMinutes, long nowMillis) {
        long minutes = switch (range) {
            case HOUR -> HOUR_MINUTES;
            case DAY -> TimeUnit.DAYS.toMinutes(1);
            case MONTH -> TimeUnit.DAYS.toMinutes(30);
        };
        int step = stepMinutes != null ? stepMinutes : switch (range) {
            case HOUR -> 1;
            case DAY -> DAY_STEP_MINUTES;
            case MONTH -> HOUR_MINUTES;
        };
        if (minutes % step != 0) {
            throw ApiException.invalid("'stepMinutes' must divide the " + minutes + " minutes of the range, not be " + step);
        }
        if (range == ChartApi.ChartRange.MONTH && step % HOUR_MINUTES != 0) {
            throw ApiException.invalid("a month is kept by the hour, so 'stepMinutes' must be a multiple of 60, not " + step);
        }
        long stepMillis = TimeUnit.MINUTES.toMillis(step);
        long toMillis = (Math.floorDiv(nowMillis - Ring.MINUTES.periodMillis, stepMillis) + 1) * stepMillis;
        return new Window(toMillis - TimeUnit.MINUTES.toMillis(minutes), toMillis, stepMillis);
    }

    Ring ring() {
        return stepMillis % Ring.HOURS.periodMillis == 0 ? Ring.HOURS : Ring.MINUTES;
    }

    boolean contains(long atMillis) {
        return atMillis >= fromMillis && atMillis < toMillis;
    }

    /** One for each step in which the series is known, the oldest first. The periods are within the window. */
    List<ChartApi.ChartPoint> points(List<Period> periods, String series) {
        SortedMap<Long, Figures> steps = new TreeMap<>();
        for (Period period : periods) {
            Figures figures = period.series().get(series);
            if (figures != null) {
                steps.merge(Math.floorDiv(period.startMillis(), stepMillis) * stepMillis, figures, Figures::merge);
            }
        }
        return steps.entrySet().stream().map(step -> step.getValue().point(step.getKey())).toList();
    }
}
