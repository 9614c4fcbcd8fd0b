package io.lazuli.storage.workflow.service;

import io.lazuli.api.monitor.HubFacts;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.proto.QueuedOperation;
import io.lazuli.storage.workflow.rows.EntityKeys;
import io.lazuli.storage.workflow.rows.EntityQueue;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Finds durable entities of one hub that do not go on. It reads a few pages of what waits, and skips the rest of a long queue. So
 * idle entities cost nothing, and where very many are busy it sees only the first.
 *
 * @param resumedMillis the end of the hub's last pause. The time before it does not count
 */
record StuckEntities(HubReader rows, long resumedMillis, long nowMillis) {

    static final Duration LONG_LOCK = Duration.ofMinutes(15);
    static final Duration LONG_FAILURE = Duration.ofMinutes(1);

    /** Of each kind of rows. */
    private static final int MAX_PAGES = 8;
    private static final int PAGE_ROWS = 128;
    private static final int PAGE_BYTES = 32 << 10;

    /** In the order of their ids. */
    CompletionStage<List<HubFacts.StuckEntity>> find(int max) {
        Map<String, Long> waitingSince = new TreeMap<>();
        return scan(HubRows.first(EntityKeys.HOLDER_QUEUE), MAX_PAGES, waitingSince)
                .thenCompose(read -> scan(HubRows.first(EntityKeys.INBOX), MAX_PAGES, waitingSince))
                .thenCompose(read -> scan(HubRows.first(EntityKeys.LOCK_REQUEST), MAX_PAGES, waitingSince))
                .thenCompose(read -> rows.values(waitingSince.keySet().stream().map(EntityKeys::head).toList()))
                .thenApply(heads -> heads.stream().flatMap(Optional::stream)
                        .map(value -> HubRows.parse(EntityHead.parser(), value))
                        .flatMap(head -> judge(head, waitingSince.get(head.getId())).stream()).limit(max).toList());
    }

    /** Notes for each entity when its next operation has arrived. */
    private CompletionStage<Void> scan(byte[] from, int pages, Map<String, Long> waitingSince) {
        byte tag = from[0];
        return rows.page(new RowRange(from, HubRows.end(tag), PAGE_ROWS, PAGE_BYTES, false)).thenCompose(page -> {
            page.rows().forEach(row -> waitingSince.computeIfAbsent(HubRows.idOf(row.key()), id -> tag == EntityKeys.LOCK_REQUEST
                    ? nowMillis : HubRows.parse(QueuedOperation.parser(), row.value()).getMillis()));
            return !page.more() || pages == 1 ? CompletableFuture.completedStage(null) : scan(page.rows().isEmpty() ? page.next()
                    : EntityKeys.queueEnd(page.rows().getLast().key()), pages - 1, waitingSince);
        });
    }

    private Optional<HubFacts.StuckEntity> judge(EntityHead head, long waitingSinceMillis) {
        long inbox = EntityQueue.INBOX.size(head);
        boolean blocks = head.hasHolder() && inbox + head.getLockRequests() > 0
                && nowMillis - Math.max(head.getLockedMillis(), resumedMillis) >= LONG_LOCK.toMillis();
        // A batch that succeeds moves the time of the modification up to the fault, or beyond it.
        long triedSinceMillis = Math.max(Math.max(head.getModifiedMillis(), waitingSinceMillis), resumedMillis);
        boolean fails = head.getLastFault().getMillis() - triedSinceMillis >= LONG_FAILURE.toMillis();
        boolean full = inbox >= WorkflowLimits.MAX_ENTITY_INBOX_OPERATIONS
                || head.getInbox().getBytes() + WorkflowLimits.MAX_PAYLOAD_BYTES > WorkflowLimits.MAX_ENTITY_INBOX_BYTES;
        if (!blocks && !fails && !full) {
            return Optional.empty();
        }
        return Optional.of(new HubFacts.StuckEntity(head.getId(), EntityQueue.waiting(head), head.getLockRequests(),
                blocks ? head.getHolder().getId() : "",
                blocks ? TimeUnit.MILLISECONDS.toMinutes(nowMillis - head.getLockedMillis()) : 0,
                fails ? head.getLastFault().getMessage() : "", full));
    }
}
