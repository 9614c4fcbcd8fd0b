package io.lazuli.fabric.state;

import io.lazuli.fabric.state.ReminderRows.Reminder;
import io.lazuli.storage.journal.RoleJournal;
import io.lazuli.storage.journal.UnclaimedRows;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowRange;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A bounded part of what one key of an entity role has stored. Events and reminders are two reads, and not of one moment.
 *
 * @param events the newest first
 * @param reminders the earliest first; if there are more, those with the first names
 */
public record StoredKey(RoleJournal.Page events, List<Reminder> reminders, boolean moreReminders) {

    public static final int MAX_REMINDERS = 100;
    public static final StoredKey EMPTY = new StoredKey(new RoleJournal.Page(List.of(), false), List.of(), false);

    /** No text in UTF-8 has this byte, so it sorts behind all names. */
    private static final byte BEHIND_NAMES = (byte) 0xFF;

    /** @param maxEvents 0 reads only the reminders */
    public static CompletionStage<StoredKey> read(UnclaimedRows shard, String key, long beforeSequenceNr, int maxEvents) {
        CompletionStage<RoleJournal.Page> events = maxEvents == 0 ? CompletableFuture.completedFuture(EMPTY.events())
                : shard.lastEvents(ShardKeys.journal(key), beforeSequenceNr, maxEvents);
        return events.thenCombine(shard.scan(remindersOf(key)), (page, rows) -> new StoredKey(page, rows.rows().stream()
                .map(StoredKey::reminder).sorted(Comparator.comparingLong(one -> one.due().millis())).toList(), rows.more()));
    }

    private static RowRange remindersOf(String key) {
        byte[] first = ShardKeys.reminder(key, "");
        byte[] end = Arrays.copyOf(first, first.length + 1);
        end[first.length] = BEHIND_NAMES;
        return RowRange.ascending(first, end, MAX_REMINDERS);
    }

    private static Reminder reminder(Row row) {
        ShardKeys.Parsed parts = ShardKeys.parse(row.key()).orElseThrow();
        return ReminderRows.decode(parts.key(), new String(parts.rest(), StandardCharsets.UTF_8), row.value());
    }
}
