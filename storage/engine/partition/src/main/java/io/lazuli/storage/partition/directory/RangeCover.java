package io.lazuli.storage.partition.directory;

import io.lazuli.storage.partition.range.RangeHeader;
import io.lazuli.storage.partition.range.SurvivingRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Decides for each key of a table or container which surviving range has its newest rows. Pure.
 *
 * <p>A range's latest number goes with its keys through splits, merges and moves, and grows with each change. So of two ranges
 * that both had all rows of a key, the later one has the higher number, or the same number and the same rows.
 */
final class RangeCover {

    private static final Comparator<SurvivingRange> NEWER = Comparator.comparing(SurvivingRange::isWhole)
            .thenComparingLong(range -> range.size().latestTicks())
            .thenComparing(range -> range.header().state() != RangeHeader.State.MOVED);

    /** @param high empty for the end; @param source empty if no range has these keys */
    record Part(byte[] low, byte[] high, Optional<SurvivingRange> source) {

        boolean isWhole() {
            return source.filter(SurvivingRange::isWhole).isPresent();
        }
    }

    private RangeCover() {}

    /** Parts that follow each other from the first key to the last. */
    static List<Part> of(List<SurvivingRange> ranges) {
        List<SurvivingRange> waiting = new ArrayList<>(ranges.stream().filter(range -> !range.isGone())
                .sorted((one, other) -> Arrays.compareUnsigned(other.header().low(), one.header().low()))
                .toList());
        TreeSet<byte[]> bounds = new TreeSet<>(Arrays::compareUnsigned);
        bounds.add(new byte[0]);
        waiting.forEach(range -> bounds.addAll(List.of(range.header().low(), range.header().high())));
        List<SurvivingRange> covering = new ArrayList<>();
        List<Part> parts = new ArrayList<>();
        for (byte[] low : bounds) {
            covering.removeIf(range -> !range.covers(low));
            while (!waiting.isEmpty() && Arrays.equals(waiting.getLast().header().low(), low)) {
                covering.add(waiting.removeLast());
            }
            Optional<SurvivingRange> source = covering.stream().max(NEWER);
            boolean goesOn = !parts.isEmpty()
                    && parts.getLast().source.map(SurvivingRange::partition).equals(source.map(SurvivingRange::partition));
            byte[] high = Optional.ofNullable(bounds.higher(low)).orElse(new byte[0]);
            parts.add(new Part(goesOn ? parts.removeLast().low : low, high, source));
        }
        return parts;
    }
}
