package io.lazuli.cli.database;

import io.lazuli.api.database.ArchiveApi.Archive;
import io.lazuli.api.database.ArchiveApi.Span;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.Table;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Collectors;

/** Archives for people. Times are in the zone of this machine, in a form that {@code --to} takes. */
final class ArchiveText {

    private static final long SECOND_MILLIS = 1_000;

    private ArchiveText() {}

    static void addTo(Table facts, Archive archive) {
        List<Span> ranges = archive.ranges();
        facts.row("Restorable", ranges.isEmpty() ? "not until a base backup has ended" : range(ranges.getFirst()));
        for (int i = 1; i < ranges.size(); i++) {
            facts.row("Gap", second(ranges.get(i - 1).toMillis()) + " to " + start(ranges.get(i)))
                    .row("Restorable", range(ranges.get(i)));
        }
        facts.row("Archive", ByteCount.of((double) archive.sizeBytes()) + suffix("; it falls behind: ", archive.failure()))
                .row("Test restore", archive.testedAtMillis() == 0 ? "none yet" : second(archive.testedAtMillis())
                        + (archive.testFailure().isEmpty() ? ", passed" : ", failed: " + archive.testFailure()));
    }

    static String ofDeleted(List<Archive> archives) {
        Table table = new Table("NAME", "PROJECT", "DELETED", "KEPT UNTIL", "SIZE", "RESTORABLE");
        archives.forEach(archive -> table.row(archive.database(), archive.project(), second(archive.deletedAtMillis()),
                second(archive.keptUntilMillis()), ByteCount.of((double) archive.sizeBytes()),
                archive.ranges().stream().map(ArchiveText::range).collect(Collectors.joining(", "))
                        + suffix(" ", archive.failure())));
        return archives.isEmpty() ? "No deleted database has an archive." : table.toString();
    }

    /** With its milliseconds, if it has any. */
    static String time(long millis) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault()));
    }

    private static String second(long millis) {
        return time(millis - millis % SECOND_MILLIS);
    }

    /** Both ends are rounded inwards, so that each can be restored. */
    private static String range(Span span) {
        return span.toMillis() - span.fromMillis() < SECOND_MILLIS ? time(span.fromMillis()) + " to " + time(span.toMillis())
                : start(span) + " to " + second(span.toMillis());
    }

    private static String start(Span span) {
        return second(span.fromMillis() + SECOND_MILLIS - 1);
    }

    private static String suffix(String lead, String text) {
        return text.isEmpty() ? "" : lead + text;
    }
}
