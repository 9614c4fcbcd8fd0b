package io.lazuli.cli.entity;

import io.lazuli.api.entity.EntityApi;
import io.lazuli.cli.terminal.Table;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** The reminders and events of a key as text for a terminal. Pure. */
final class StoredTables {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT).withZone(ZoneOffset.UTC);

    private StoredTables() {}

    static String reminders(EntityApi.Stored stored) {
        if (stored.reminders().isEmpty()) {
            return "No reminder is pending.";
        }
        Table table = new Table("REMINDER", "DUE", "ATTEMPTS", "COMMAND");
        for (EntityApi.Reminder reminder : stored.reminders()) {
            table.row(reminder.name(), time(reminder.dueMillis()), reminder.attempts(), text(reminder.command()));
        }
        return table + (stored.moreReminders()
                ? "\nThe key has more reminders. These are the first " + stored.reminders().size() + " by name." : "");
    }

    /** The oldest first, as in a log. */
    static String events(EntityApi.Stored stored) {
        if (stored.events().isEmpty()) {
            return "No events were found.";
        }
        Table table = new Table("EVENT", "TIME", "TYPE", "DATA");
        for (EntityApi.Event event : stored.events().reversed()) {
            table.row(event.sequenceNr(), time(event.atMillis()), event.type() + (event.durableState() ? " (durable state)" : ""),
                    text(event.data()));
        }
        return table + (stored.moreEvents()
                ? "\nThe key has earlier events. '--before " + stored.events().getLast().sequenceNr() + "' shows them." : "");
    }

    private static String time(long epochMillis) {
        return epochMillis == 0 ? "-" : TIME.format(Instant.ofEpochMilli(epochMillis));
    }

    private static String text(EntityApi.Content content) {
        return (content.format().equals("hex") ? "0x" : "") + content.text()
                + (content.cut() ? "... (cut; " + content.sizeBytes() + " bytes in all)" : "");
    }
}
