package io.lazuli.storage.partition.blob.service;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.ChangeCursor;
import io.lazuli.storage.partition.blob.ChangeMerge;
import io.lazuli.storage.partition.blob.ChangePage;
import io.lazuli.storage.partition.blob.ChangeQuery;
import io.lazuli.storage.partition.blob.ContainerSwitch;
import io.lazuli.storage.partition.blob.LogHead;
import io.lazuli.storage.partition.blob.LogPosition;
import io.lazuli.storage.store.RowStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Answers queries of a container's changes, and switches on what its ranges must do for that. Any thread. */
final class ChangeFeed {

    /** Rounds of switching on, and reads that are overtaken by the removal of old entries. */
    private static final int MAX_TRIES = 8;
    /** Entries that one read takes of a log at least, however many logs there are. */
    private static final int MIN_STRETCH_ENTRIES = 16;
    /** A query whose prefix matches nothing answers after this time how far it has come. */
    private static final Duration MAX_SEARCH = Duration.ofSeconds(2);
    /** Between two reads of a waiting query that other names keep waking. */
    private static final long REREAD_PAUSE_MILLIS = 50;

    private final RowStore store;
    private final ChangeLogs logs;
    private final ChangeWaits waits;
    private final BlobChanges changes;
    private final Executor working;
    private final Clock clock;

    ChangeFeed(RowStore store, RangeWaiter waiter, BlobChanges changes, Executor working, Clock clock) {
        this.store = store;
        this.logs = new ChangeLogs(store, working);
        this.waits = new ChangeWaits(waiter);
        this.changes = changes;
        this.working = working;
        this.clock = clock;
    }

    CompletionStage<ChangePage> changes(ContainerRanges container, ChangeQuery query) {
        if (query.cursor() != null) {
            return new Reading(container, query).begin();
        }
        return switchedOn(container, ContainerSwitch.RECORDS_CHANGES, query.maySwitchOn(), 1)
                .thenApply(view -> new ChangePage(List.of(), ChangeCursor.atEndOf(view.heads()).text(), false));
    }

    CompletionStage<Void> keepVersions(ContainerRanges container) {
        return switchedOn(container, ContainerSwitch.KEEPS_VERSIONS, true, 1).thenAccept(view -> { });
    }

    /** A range that has a switch on passes it to every range that gets its keys. So a view without gaps stays true. */
    private CompletionStage<ChangeLogs.View> switchedOn(
            ContainerRanges container, ContainerSwitch wanted, boolean maySwitchOn, int tries) {
        return logs.view(container).thenCompose(view -> {
            List<ChangeLogs.Range> lacking = view.lacking(wanted);
            if (lacking.isEmpty()) {
                return CompletableFuture.completedStage(view);
            }
            if (!maySwitchOn) {
                throw new StorageException(StorageErrorCode.CHANGES_NOT_RECORDED);
            }
            if (!store.formatLevel().hasReached(FormatLevel.SYNC)) {
                throw new StorageException(StorageErrorCode.UPGRADE_NOT_FINISHED);
            }
            if (tries == MAX_TRIES) {
                throw new StorageException(StorageErrorCode.SERVER_BUSY);
            }
            CompletionStage<?> told = CompletableFuture.completedStage(null);
            for (ChangeLogs.Range range : lacking) {
                told = told.thenCompose(done -> changes.change(container, new BlobCommand.SwitchOn(range.low(), wanted.bit())));
            }
            return told.thenCompose(done -> switchedOn(container, wanted, true, tries + 1));
        });
    }

    /** One query with a cursor. One step runs at a time. */
    private final class Reading {

        private final ContainerRanges container;
        private final ChangeQuery query;
        private final long beganNanos = clock.nanos();
        private final CompletableFuture<ChangePage> result = new CompletableFuture<>();
        private volatile CompletableFuture<Object> waiting = CompletableFuture.completedFuture(null);
        private int overtaken;
        private boolean hasWaited;

        private Reading(ContainerRanges container, ChangeQuery query) {
            this.container = container;
            this.query = query;
        }

        private CompletableFuture<ChangePage> begin() {
            result.whenComplete((page, failure) -> waiting.complete(null));
            readOn(CompletableFuture.completedStage(null), query.cursor());
            return result;
        }

        private void readOn(CompletionStage<?> after, String cursor) {
            after.thenComposeAsync(over -> result.isDone()
                    ? CompletableFuture.<Void>completedStage(null) : read(ChangeCursor.parse(cursor)), working)
                    .exceptionally(failure -> {
                        result.completeExceptionally(Failures.cause(failure));
                        return null;
                    });
        }

        private CompletionStage<Void> read(ChangeCursor cursor) {
            return logs.view(container).thenCompose(view -> {
                if (!view.lacking(ContainerSwitch.RECORDS_CHANGES).isEmpty()) {
                    throw new StorageException(StorageErrorCode.CURSOR_OF_OTHER_HISTORY);
                }
                List<LogHead> heads = view.heads();
                cursor.check(heads);
                return stretches(cursor, heads).thenAccept(stretches -> {
                    if (stretches.stream().allMatch(stretch -> continues(stretch, cursor))) {
                        answerOrGoOn(view, ChangeMerge.page(cursor, heads, stretches, query.prefix(), query.maxResults()));
                    } else if (++overtaken < MAX_TRIES) {
                        readOn(CompletableFuture.completedStage(null), cursor.text());
                    } else {
                        throw new StorageException(StorageErrorCode.SERVER_BUSY);
                    }
                });
            });
        }

        private CompletionStage<List<ChangeMerge.Stretch>> stretches(ChangeCursor cursor, List<LogHead> heads) {
            List<LogHead> unread =
                    heads.stream().filter(head -> cursor.positionIn(head).sequence() < head.last().sequence()).toList();
            int entries = query.prefix().isEmpty() ? query.maxResults() : ChangeQuery.MAX_RESULTS;
            int ofEach = Math.max(MIN_STRETCH_ENTRIES, entries / Math.max(1, unread.size()));
            CompletionStage<List<ChangeMerge.Stretch>> all = CompletableFuture.completedStage(new ArrayList<>());
            for (LogHead head : unread) {
                all = all.thenCompose(found -> logs.entries(container, head, cursor.positionIn(head), ofEach).thenApply(read -> {
                    found.add(new ChangeMerge.Stretch(head, read));
                    return found;
                }));
            }
            return all;
        }

        /** False if the next entry was removed after the head was read. The next head tells why. */
        private static boolean continues(ChangeMerge.Stretch stretch, ChangeCursor cursor) {
            LogPosition at = cursor.positionIn(stretch.head());
            if (stretch.entries().isEmpty() || stretch.entries().getFirst().before().sequence() != at.sequence()) {
                return false;
            }
            if (!stretch.entries().getFirst().before().equals(at)) {
                throw new StorageException(StorageErrorCode.CURSOR_OF_OTHER_HISTORY);
            }
            return true;
        }

        private void answerOrGoOn(ChangeLogs.View view, ChangePage page) {
            long leftNanos = (page.more() ? MAX_SEARCH : query.maxWait()).toNanos() - (clock.nanos() - beganNanos);
            if (!page.changes().isEmpty() || leftNanos <= 0) {
                result.complete(page);
            } else if (page.more()) {
                readOn(CompletableFuture.completedStage(null), page.cursor());
            } else {
                waitForChange(view, page, leftNanos);
            }
        }

        private void waitForChange(ChangeLogs.View view, ChangePage page, long leftNanos) {
            CompletableFuture<Object> pause = new CompletableFuture<>()
                    .completeOnTimeout(null, hasWaited ? REREAD_PAUSE_MILLIS : 0, TimeUnit.MILLISECONDS);
            hasWaited = true;
            CompletableFuture<Object> woken = waits.next(view).completeOnTimeout(page, leftNanos, TimeUnit.NANOSECONDS);
            waiting = woken;
            if (result.isDone()) {
                woken.complete(null);
            }
            readOn(woken.thenCompose(outcome -> {
                if (outcome instanceof ChangePage unchanged) {
                    result.complete(unchanged);
                }
                return pause;
            }), page.cursor());
        }
    }
}
