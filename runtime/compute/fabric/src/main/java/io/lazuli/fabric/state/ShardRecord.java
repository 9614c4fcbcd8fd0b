package io.lazuli.fabric.state;

import io.lazuli.storage.journal.JournalRecord;
import io.lazuli.storage.store.Row;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What a shard holds for one of its keys. The generation that has served last is left out: it means nothing in another cloud. */
public sealed interface ShardRecord {

    /** A part of the key's journal. */
    record OfJournal(String key, JournalRecord record) implements ShardRecord {}

    /** @param attempts how often it was fired */
    record Reminder(String key, String name, long dueMillis, int attempts, byte[] command) implements ShardRecord {}

    String key();

    /** As {@link JournalRecord#of}, for a row of a shard. */
    static Optional<ShardRecord> of(Row row, Function<byte[], Optional<byte[]>> rows) {
        return ShardKeys.parse(row.key()).flatMap(parsed -> {
            String key = parsed.key();
            if (parsed.ofJournal()) {
                return JournalRecord.of(new Row(parsed.rest(), row.value()), other -> rows.apply(ShardKeys.inJournal(key, other)))
                        .map(record -> new OfJournal(key, record));
            }
            String name = new String(parsed.rest(), StandardCharsets.UTF_8);
            ReminderRows.Reminder stored = ReminderRows.decode(key, name, row.value());
            return Optional.of(new Reminder(key, name, stored.due().millis(), stored.attempts(), stored.command()));
        });
    }

    /** Its rows in a shard that nobody reads yet. */
    default List<Row> rows() {
        return switch (this) {
            case OfJournal part -> part.record().rows().stream()
                    .map(row -> new Row(ShardKeys.inJournal(key(), row.key()), row.value())).toList();
            case Reminder reminder -> ReminderRows.rowsOf(new ReminderRows.Reminder(
                    new ShardKeys.Due(reminder.dueMillis(), key(), reminder.name()), reminder.attempts(), reminder.command()));
        };
    }
}
