package io.lazuli.storage.partition.blob;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Makes one page of what was read from several logs. Pure. */
public final class ChangeMerge {

    /** The next entries of a log, at least one, and none behind the head's last. */
    public record Stretch(LogHead head, List<LogEntry> entries) {

        private boolean isCut() {
            return entries.getLast().behind().sequence() < head.last().sequence();
        }
    }

    private record Item(long log, LogEntry entry) {}

    private ChangeMerge() {}

    /**
     * Changes go by their ticks. The page ends where the first stretch was cut, because that log may have an earlier change of a
     * name that another stretch has, too.
     *
     * @param stretches one for each log that has entries behind the cursor
     */
    public static ChangePage page(
            ChangeCursor cursor, List<LogHead> heads, List<Stretch> stretches, String prefix, int maxResults) {
        long untilTicks = stretches.stream().filter(Stretch::isCut).mapToLong(cut -> cut.entries.getLast().ticks()).min()
                .orElse(Long.MAX_VALUE);
        List<Item> items = stretches.stream()
                .flatMap(stretch -> stretch.entries.stream().map(entry -> new Item(stretch.head.id(), entry)))
                .filter(item -> item.entry.ticks() <= untilTicks)
                .sorted(Comparator.comparingLong(item -> item.entry.ticks())).toList();
        List<BlobChange> changes = new ArrayList<>();
        Map<Long, LogPosition> reached = new HashMap<>();
        for (Item item : items) {
            if (changes.size() == maxResults) {
                break;
            }
            if (item.entry.change().name().startsWith(prefix)) {
                changes.add(item.entry.change());
            }
            reached.put(item.log, item.entry.behind());
        }
        Function<LogHead, LogPosition> positionOf = head -> reached.getOrDefault(head.id(), cursor.positionIn(head));
        boolean more = heads.stream().anyMatch(head -> positionOf.apply(head).sequence() < head.last().sequence());
        return new ChangePage(changes, ChangeCursor.of(heads, positionOf).text(), more);
    }
}
