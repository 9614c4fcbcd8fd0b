package io.lazuli.entity;

import io.lazuli.fabric.state.ReminderRows;
import io.lazuli.kernel.Clock;
import io.lazuli.support.entity.Call;
import io.lazuli.support.entity.EntityLimits;
import io.lazuli.support.link.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Turns the due reminders of a shard into calls. Used by the shard's thread alone. */
final class Reminders {

    private static final int MAX_FIRING = 16;

    private final ReminderRows rows;
    private final Consumer<Call> shard;
    private final BiConsumer<String, String> errors;
    private final Executor actor;
    private final Clock clock;
    private boolean taking;
    private boolean stopped;
    private int firing;

    /** @param errors is told a key and what has failed */
    Reminders(ReminderRows rows, Consumer<Call> shard, BiConsumer<String, String> errors, Executor actor, Clock clock) {
        this.rows = rows;
        this.shard = shard;
        this.errors = errors;
        this.actor = actor;
        this.clock = clock;
    }

    void fireDue() {
        long nowMillis = clock.epochMillis();
        if (stopped || taking || firing >= MAX_FIRING || !rows.mayHaveDue(nowMillis)) {
            return;
        }
        taking = true;
        rows.takeDue(nowMillis, MAX_FIRING - firing).whenCompleteAsync((due, failure) -> {
            taking = false;
            if (failure == null) {
                due.forEach(this::fire);
            }
        }, actor);
    }

    void stop() {
        stopped = true;
    }

    boolean isIdle() {
        return !taking && firing == 0;
    }

    private void fire(ReminderRows.Reminder reminder) {
        firing++;
        Call call = Call.of(reminder.due().key(), reminder.command(), EntityLimits.REMINDER_TIMEOUT_MILLIS, clock.nanos());
        // A copy that blocks would never answer, and keep its place among the firing.
        call.result().completeOnTimeout(Reply.Result.TIMED_OUT, EntityLimits.REMINDER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .thenComposeAsync(result -> {
                    if (result.isAnswer()) {
                        return rows.finish(reminder);
                    }
                    errors.accept(call.key(), "reminder '" + reminder.due().name() + "': " + result.text());
                    return CompletableFuture.completedFuture(null);
                }, actor).whenCompleteAsync((done, failure) -> {
                    firing--;
                    fireDue();
                }, actor);
        shard.accept(call);
    }
}
