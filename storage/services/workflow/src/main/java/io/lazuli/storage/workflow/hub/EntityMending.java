package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.workflow.proto.CriticalSection;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.proto.EntityHeadOrBuilder;
import io.lazuli.storage.workflow.proto.OperationQueue;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.QueuedLock;
import io.lazuli.storage.workflow.proto.QueuedOperation;
import io.lazuli.storage.workflow.rows.EntityKeys;
import io.lazuli.storage.workflow.rows.EntityQueue;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Makes the head of each durable entity in a damaged hub anew: from its state and operations that are left, and from the critical
 * sections of workflows. The result is one that {@link EntityTransition#save} could have written.
 */
final class EntityMending {

    private static final byte[] OF_ENTITIES =
            {EntityKeys.LOCK_REQUEST, EntityKeys.HOLDER_QUEUE, EntityKeys.INBOX, EntityKeys.STATE};

    private final DamagedHub hub;
    private final EntityStepMending steps;
    private final long nowMillis;
    /** The holders according to the sections, by the ids of the entities. */
    private final Map<String, Parent> claims = new HashMap<>();

    EntityMending(DamagedHub hub, EntityStepMending steps, long nowMillis) {
        this.hub = hub;
        this.steps = steps;
        this.nowMillis = nowMillis;
    }

    /** Each consumer is told ids of entities, with what they may have lost. */
    void run(Consumer<String> lostStates, Consumer<String> otherLosses) {
        steps.sections.forEach((holder, section) -> section.getEntitiesList().subList(0, section.getAcquired()).forEach(
                id -> claims.merge(id, holder, (first, second) -> hub.isHistoryHit(first.getId()) ? second : first)));
        claims.keySet().forEach(this::ensureHead);
        for (byte tag : OF_ENTITIES) {
            hub.each(tag, row -> ensureHead(HubRows.idOf(row.key())));
        }
        hub.each(EntityKeys.HEAD, row -> {
            EntityHead found = HubRows.parse(EntityHead.parser(), row.value());
            EntityHead mended = mend(found.toBuilder());
            Consumer<String> findings = found.getStateful() && !mended.getStateful() ? lostStates : otherLosses;
            lossOf(found, mended).ifPresent(loss -> findings.accept(found.getId() + ": " + loss));
        });
    }

    private void ensureHead(String id) {
        if (hub.get(EntityKeys.head(id)).isEmpty()) {
            hub.put(EntityKeys.head(id),
                    EntityHead.newBuilder().setId(id).setIncarnation(hub.nextNumber()).setModifiedMillis(nowMillis).build());
        }
    }

    private EntityHead mend(EntityHead.Builder head) {
        String id = head.getId();
        hub.noteEntities();
        hub.noteNumber(Math.max(head.getIncarnation(), head.getHolder().getExecution()));
        mendState(head);
        mendQueue(head, EntityQueue.HOLDER);
        long[] formerNumbers = mendQueue(head, EntityQueue.INBOX);
        mendHolder(head);
        mendLockRequests(head, formerNumbers);
        EntityHead mended = head.build();
        if (mended.getStateful() || mended.hasHolder() || EntityQueue.waiting(mended) > 0) {
            hub.put(EntityKeys.head(id), mended);
            EntityTransition.count(hub.header(), mended, 1);
        } else {
            hub.delete(EntityKeys.head(id));
        }
        if (HubEntity.runnableQueue(mended) != null) {
            hub.put(HubRows.openEpisode(id), HubEntity.openBatch(id, nowMillis));
        }
        return mended;
    }

    /** Only an exact head proves that a state is back after its deletion. */
    private void mendState(EntityHead.Builder head) {
        byte[] key = EntityKeys.state(head.getId());
        if (!head.getStateful() && isExact(head) && hub.isHit(key)) {
            hub.delete(key);
        }
        Optional<byte[]> state = hub.get(key);
        head.setStateful(state.isPresent()).setStateBytes(state.map(bytes -> bytes.length).orElse(0));
    }

    /** Drops the operations that are back, closes the gaps between the others, and returns the numbers that those had. */
    private long[] mendQueue(EntityHead.Builder head, EntityQueue queue) {
        String id = head.getId();
        OperationQueue.Builder span = queue.builderOf(head);
        OperationQueue found = span.build();
        span.setTo(span.getFrom()).clearBytes();
        LongStream.Builder formerNumbers = LongStream.builder();
        hub.each(queue.key(id, 0), queue.key(id, Long.MAX_VALUE), row -> {
            long number = EntityKeys.numberOf(row.key());
            if (hub.isHit(row.key()) && (number < found.getFrom() || (number >= found.getTo() && isExact(head)))) {
                hub.delete(row.key());
                return;
            }
            if (span.getFrom() == span.getTo()) {
                span.setFrom(number).setTo(number);
            } else if (number != span.getTo()) {
                hub.write(List.of(new RowOp.Delete(row.key()), new RowOp.Put(queue.key(id, span.getTo()), row.value())));
            }
            span.setTo(span.getTo() + 1).setBytes(span.getBytes() + row.value().length);
            formerNumbers.add(number);
            steps.noteSurvivor(HubRows.parse(QueuedOperation.parser(), row.value()).getSender());
        });
        return formerNumbers.build().toArray();
    }

    private void mendHolder(EntityHead.Builder head) {
        Parent claim = claims.get(head.getId());
        if (claim != null && !isExact(head) && !claim.equals(head.getHolder())) {
            head.setHolder(claim).setLockedMillis(nowMillis);
        }
        if (!head.hasHolder()) {
            return;
        }
        CriticalSection section = sectionOf(head.getHolder());
        int position = section.getEntitiesList().indexOf(head.getId());
        if (position < 0) {
            // By mail, so that it stays behind the last calls of a holder that has just ended.
            hub.send(EntityMail.unlock(head.getId(), head.getHolder()));
        } else if (position > section.getAcquired()) {
            // A lock out of the section's order could cause a deadlock.
            head.clearHolder().clearLockedMillis();
        }
    }

    /**
     * Keeps the requests that sections wait for, each behind the same operations. One that is due is granted, and its section
     * hears of that when it asks again.
     */
    private void mendLockRequests(EntityHead.Builder head, long[] formerNumbers) {
        String id = head.getId();
        Set<Parent> waiting = new HashSet<>();
        hub.each(EntityKeys.lockRequest(id, 0), EntityKeys.lockRequest(id, Long.MAX_VALUE), row -> {
            QueuedLock request = HubRows.parse(QueuedLock.parser(), row.value());
            Parent holder = request.getHolder();
            CriticalSection section = sectionOf(holder);
            int index = Arrays.binarySearch(formerNumbers, request.getBehind());
            int operationsAhead = index < 0 ? -index - 1 : index;
            hub.noteNumber(request.getNumber());
            if (section.getEntitiesList().indexOf(id) != section.getAcquired() || holder.equals(head.getHolder())
                    || waiting.contains(holder)) {
                hub.delete(row.key());
            } else if (waiting.isEmpty() && !head.hasHolder() && EntityQueue.HOLDER.size(head) == 0 && operationsAhead == 0) {
                hub.delete(row.key());
                head.setHolder(holder).setLockedMillis(nowMillis);
            } else {
                waiting.add(holder);
                hub.put(row.key(), request.toBuilder().setBehind(head.getInbox().getFrom() + operationsAhead).build());
            }
        });
        head.setLockRequests(waiting.size());
    }

    /** Empty if its state and operations are sure to be right. */
    private Optional<String> lossOf(EntityHead found, EntityHead mended) {
        String id = found.getId();
        boolean exact = isExact(found);
        List<String> losses = new ArrayList<>();
        if (hub.isHit(EntityKeys.state(id)) && (found.getStateful() || !exact)) {
            losses.add(mended.getStateful() ? "its state may be older"
                    : found.getStateful() ? "its state is lost" : "its state may be lost");
        }
        if (Stream.of(EntityQueue.values()).anyMatch(queue -> exact
                ? hub.isHit(queue.key(id, queue.of(found).getFrom()), queue.key(id, queue.of(found).getTo()))
                : hub.isHit(queue.key(id, 0), queue.key(id, Long.MAX_VALUE)))) {
            losses.add("operations may be missing, or run again");
        }
        return losses.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", losses));
    }

    /** An empty one if the holder has none. */
    private CriticalSection sectionOf(Parent holder) {
        return steps.sections.getOrDefault(holder, CriticalSection.getDefaultInstance());
    }

    private boolean isExact(EntityHeadOrBuilder head) {
        return !hub.isHit(EntityKeys.head(head.getId()));
    }
}
