package io.lazuli.fabric.state;

import io.lazuli.fabric.state.ShardKeys.Due;
import io.lazuli.kernel.Turns;
import io.lazuli.storage.journal.ClaimedRows;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowRange;
import io.lazuli.support.entity.EntityLimits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/** The reminders of a shard. In memory is only a time before which none is due. Safe for any thread. */
public final class ReminderRows {

    /** @param attempts how often it was fired; so a fired one differs from one that is set anew for the same time */
    public record Reminder(Due due, int attempts, byte[] command) {}

    private final ClaimedRows rows;
    private final Turns turns;
    private final AtomicLong earliestMillis = new AtomicLong();

    public ReminderRows(ClaimedRows rows, Turns turns) {
        this.rows = rows;
        this.turns = turns;
    }

    /** To be called in the key's turn. */
    public CompletionStage<?> set(Due due, byte[] command) {
        return find(due.key(), due.name()).thenCompose(old -> replace(old, new Reminder(due, 0, command)));
    }

    /** To be called in the key's turn. */
    public CompletionStage<?> cancel(String key, String name) {
        return find(key, name).thenCompose(this::delete);
    }

    public boolean mayHaveDue(long nowMillis) {
        return earliestMillis.get() <= nowMillis;
    }

    /**
     * Takes reminders that are due, and moves each to the time of its next attempt. So one that fails, or whose node dies, comes
     * again and holds up no other. One call at a time.
     */
    public CompletionStage<List<Reminder>> takeDue(long nowMillis, int max) {
        // Scans begin here, so that they do not pass over all deleted rows.
        long fromMillis = earliestMillis.getAndSet(Long.MAX_VALUE);
        RowRange range = RowRange.ascending(ShardKeys.time(fromMillis), ShardKeys.time(Long.MAX_VALUE), max + 1);
        return rows.scan(range).thenCompose(page -> {
            List<CompletableFuture<Optional<Reminder>>> taken = new ArrayList<>();
            for (Row row : page.rows()) {
                Due due = ShardKeys.due(row.key());
                if (due.millis() <= nowMillis && taken.size() < max) {
                    taken.add(turns.run(due.key(), () -> take(due, nowMillis)).toCompletableFuture());
                } else {
                    expect(due.millis());
                }
            }
            return CompletableFuture.allOf(taken.toArray(CompletableFuture<?>[]::new))
                    .thenApply(done -> taken.stream().flatMap(one -> one.join().stream()).toList());
        }).whenComplete((taken, failure) -> {
            if (failure != null) {
                expect(fromMillis);
            }
        });
    }

    /** Deletes a reminder that was handled, unless it has been set or taken anew. */
    public CompletionStage<?> finish(Reminder fired) {
        Due due = fired.due();
        return turns.run(due.key(), () -> find(due.key(), due.name()).thenCompose(
                found -> delete(found.filter(now -> now.due().equals(due) && now.attempts() == fired.attempts()))));
    }

    private CompletionStage<Optional<Reminder>> take(Due due, long nowMillis) {
        return find(due.key(), due.name()).thenCompose(found -> {
            if (found.filter(old -> old.due().equals(due)).isEmpty()) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            int attempts = found.get().attempts();
            Due again = new Due(nowMillis + EntityLimits.reminderBackoffMillis(attempts), due.key(), due.name());
            Reminder taken = new Reminder(again, attempts + 1, found.get().command());
            return replace(found, taken).thenApply(done -> Optional.of(taken));
        });
    }

    private CompletionStage<Optional<Reminder>> find(String key, String name) {
        return rows.get(ShardKeys.reminder(key, name)).thenApply(row -> row.map(value -> decode(key, name, value)));
    }

    static Reminder decode(String key, String name, byte[] value) {
        ByteBuffer in = ShardKeys.read(value);
        return new Reminder(
                new Due(in.getLong(), key, name), in.getInt(), Arrays.copyOfRange(value, in.position(), value.length));
    }

    static List<Row> rowsOf(Reminder reminder) {
        Due due = reminder.due();
        return List.of(new Row(ShardKeys.time(due), new byte[0]), new Row(ShardKeys.reminder(due.key(), due.name()),
                ShardKeys.value(Long.BYTES + Integer.BYTES + reminder.command().length)
                        .putLong(due.millis()).putInt(reminder.attempts()).put(reminder.command()).array()));
    }

    private CompletionStage<Void> replace(Optional<Reminder> old, Reminder next) {
        Due due = next.due();
        List<RowOp> ops = new ArrayList<>();
        old.ifPresent(replaced -> ops.add(new RowOp.Delete(ShardKeys.time(replaced.due()))));
        rowsOf(next).forEach(row -> ops.add(new RowOp.Put(row.key(), row.value())));
        return rows.commit(ops).thenRun(() -> expect(due.millis()));
    }

    private CompletionStage<Void> delete(Optional<Reminder> reminder) {
        return reminder.map(Reminder::due).map(due -> rows.commit(List.of(
                        new RowOp.Delete(ShardKeys.time(due)), new RowOp.Delete(ShardKeys.reminder(due.key(), due.name())))))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private void expect(long dueMillis) {
        earliestMillis.accumulateAndGet(dueMillis, Math::min);
    }
}
