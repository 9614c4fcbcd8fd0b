package io.lazuli.database.archive;

import io.lazuli.api.database.ArchiveApi;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Finds the archive for a restore among those of one name: databases are deleted, replaced and recovered. Pure. */
final class ArchiveChoice {

    /** Of a longer list, a message names the last ones. */
    private static final int MAX_NAMED_RANGES = 4;

    private ArchiveChoice() {}

    /**
     * @param named in the order of {@link ArchiveCatalog#all}
     * @param toMillis empty for the newest state
     */
    static ArchiveCatalog.Entry of(String name, List<ArchiveCatalog.Entry> named, OptionalLong toMillis, long nowMillis) {
        if (named.isEmpty()) {
            throw new DatabaseException(Reason.NOT_FOUND, "this project has no database '" + name + "', and no archive of one");
        }
        List<ArchiveApi.Span> ranges = named.stream().flatMap(each -> each.head().ranges().stream())
                .sorted(Comparator.comparingLong(ArchiveApi.Span::toMillis)).toList();
        if (toMillis.isEmpty()) {
            return named.stream().limit(1).filter(each -> each.live().isPresent() || !each.head().ranges().isEmpty()).findFirst()
                    .orElseThrow(
                    () -> new DatabaseException(Reason.CONFLICT,
                            "database '" + name + "' was deleted before its first base backup"));
        }
        long millis = toMillis.getAsLong();
        if (millis > nowMillis) {
            throw new DatabaseException(Reason.INVALID, second(millis) + " is in the future; the cloud has " + second(nowMillis));
        }
        return named.stream().filter(each -> each.head().covering(millis).isPresent()).findFirst()
                .or(() -> named.stream().filter(each -> each.live().filter(live -> live.createdMillis() <= millis).isPresent()
                        && each.head().untilMillis() < millis).findFirst())
                .orElseThrow(() -> outside(name, millis, ranges));
    }

    static DatabaseException outside(String name, long millis, List<ArchiveApi.Span> ranges) {
        boolean inGap = !ranges.isEmpty() && ranges.getFirst().fromMillis() < millis && millis < ranges.getLast().toMillis();
        return new DatabaseException(Reason.CONFLICT, "database '" + name + "' cannot be restored to " + second(millis)
                + ", which is " + (inGap ? "in a gap of" : "outside of") + " its archive" + words(ranges));
    }

    /** A further sentence, which names only whole seconds within the ranges. */
    static String words(List<ArchiveApi.Span> ranges) {
        return ranges.isEmpty() ? "" : ranges.stream().skip(Math.max(0, ranges.size() - MAX_NAMED_RANGES))
                .map(range -> second(range.fromMillis() + TimeUnit.SECONDS.toMillis(1) - 1) + " to " + second(range.toMillis()))
                .collect(Collectors.joining(", and ", ". It has ", ""));
    }

    static Instant second(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
    }
}
