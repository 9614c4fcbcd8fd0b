package io.lazuli.entity;

import io.lazuli.fabric.state.JournalRequests;
import io.lazuli.fabric.state.ReminderRows;
import io.lazuli.fabric.state.ShardKeys;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Turns;
import io.lazuli.storage.journal.ClaimedRows;
import io.lazuli.storage.journal.RoleJournal;
import io.lazuli.storage.journal.RoleJournals;
import io.lazuli.storage.store.RowOp;
import io.lazuli.support.entity.EntityLimits;
import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.link.JournalEntry;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.Request;
import io.lazuli.support.link.RequestException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * What one start of a shard stores. The requests of a key take effect in their order, also from one copy to the next. Safe for
 * any thread.
 *
 * @param servedBy the role generation that had the shard before
 */
record ShardRows(ClaimedRows claim, OptionalLong servedBy, ReminderRows reminders, Turns turns, Needs needs) {

    record Needs(RoleJournals journals, JournalRequests requests, Clock clock, Executor executor) {}

    static CompletionStage<ShardRows> claim(ShardId id, Needs needs) {
        Turns turns = new Turns(needs.executor());
        return needs.journals().claimShard(id.deployment(), id.storedName(), id.position()).thenCompose(
                claim -> claim.get(ShardKeys.generation()).thenApply(row -> new ShardRows(
                        claim, row.stream().mapToLong(value -> ShardKeys.read(value).getLong()).findFirst(),
                        new ReminderRows(claim, turns), turns, needs)));
    }

    /** Before the first copy starts. */
    CompletionStage<Void> serveBy(long generation) {
        return servedBy.equals(OptionalLong.of(generation)) ? CompletableFuture.completedFuture(null) : claim.commit(
                List.of(new RowOp.Put(ShardKeys.generation(), ShardKeys.value(Long.BYTES).putLong(generation).array())));
    }

    /** @param admit completes when an event of the named class may be stored */
    Endpoint forCopy(String key, Function<String, CompletionStage<?>> admit) {
        CopyRows copy = new CopyRows(this, key, admit);
        return request -> turns.run(key, () -> copy.serve(request));
    }

    /** Used in its key's turn. */
    private static final class CopyRows {

        private final ShardRows shard;
        private final String key;
        private final Function<String, CompletionStage<?>> admit;
        private RoleJournal journal;
        /** An event must not be stored without the reminder that was set before it. */
        private boolean lacksReminder;

        CopyRows(ShardRows shard, String key, Function<String, CompletionStage<?>> admit) {
            this.shard = shard;
            this.key = key;
            this.admit = admit;
        }

        CompletionStage<Reply> serve(Request request) {
            if (lacksReminder) {
                return RequestException.failed("a reminder could not be stored");
            }
            if (journal != null && request instanceof JournalRequest.ReadEvents read && read.recover()) {
                journal.forgetWriter();
            }
            if (request instanceof JournalRequest asked) {
                return journal().thenCombine(admitted(asked), (open, done) -> open)
                        .thenCompose(open -> shard.needs().requests().serve(open, asked));
            }
            lacksReminder = true;
            return change((EntityRequest) request).thenApply(done -> {
                lacksReminder = false;
                return Reply.DONE;
            });
        }

        private CompletionStage<?> change(EntityRequest request) {
            if (request instanceof EntityRequest.Remind remind) {
                shard.needs().requests().demandRoom(shard.claim().group());
                long dueMillis =
                        shard.needs().clock().epochMillis() + EntityLimits.delayMillis(Duration.ofMillis(remind.delayMillis()));
                return shard.reminders().set(new ShardKeys.Due(dueMillis, key, EntityLimits.reminder(remind.name())),
                        EntityLimits.message(remind.command()));
            }
            return shard.reminders().cancel(key, EntityLimits.reminder(((EntityRequest.CancelReminder) request).name()));
        }

        private CompletionStage<RoleJournal> journal() {
            return journal != null ? CompletableFuture.completedFuture(journal)
                    : shard.needs().journals().open(shard.claim().below(ShardKeys.journal(key)))
                            .thenApply(opened -> journal = opened);
        }

        private CompletionStage<?> admitted(JournalRequest request) {
            List<JournalEntry> entries = switch (request) {
                case JournalRequest.WriteEvents write -> write.events();
                case JournalRequest.SaveSnapshot save -> List.of(save.snapshot());
                default -> List.of();
            };
            CompletionStage<?> all = CompletableFuture.completedFuture(null);
            for (JournalEntry entry : entries) {
                if (entry.payload().serializerId() == JournalEntry.Payload.JSON) {
                    all = all.thenCompose(before -> admit.apply(entry.payload().manifest()));
                }
            }
            return all;
        }
    }
}
