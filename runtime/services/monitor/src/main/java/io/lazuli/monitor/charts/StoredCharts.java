package io.lazuli.monitor.charts;

import io.lazuli.api.ApiJson;
import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The periods as rows of group 0. Each subject has two {@link Ring}s, and one row lists the deployments that have any. Minutes
 * and their hours change in one commit. All methods block, and fail as the store does.
 */
final class StoredCharts {

    /** Further ones are not recorded until others are removed. The oldest come first. */
    static final int MAX_DEPLOYMENTS = 200;
    static final PartitionId PARTITION = new PartitionId(0, PartitionKind.JOURNAL, "lazuli-charts|past");

    private static final int READS_AT_ONCE = 32;
    private static final byte[] INDEX_KEY = {'i'};
    private static final byte PERIOD_PREFIX = 'p';

    /** The right to write, until somebody else claims it. */
    record Writer(long epoch, Set<Subject> deployments) {}

    /** The stored form of the list of deployments. */
    record Index(List<Subject> deployments) {}

    private record Slot(Subject subject, Ring ring, int number) {

        byte[] key() {
            return keyOf(subject, ring.tag, number);
        }
    }

    private final RowStore store;

    StoredCharts(RowStore store) {
        this.store = store;
    }

    /** Fences the writer before. */
    Writer claim() {
        Claim claim = Blocking.await(store.claim(PARTITION));
        return new Writer(claim.epoch(), deployments(claim.at()));
    }

    /** Whether the deployment is left out because too many others are recorded. */
    boolean lacksRoomFor(Subject deployment) {
        Set<Subject> deployments = deployments(ReadPoint.latest());
        return deployments.size() >= MAX_DEPLOYMENTS && !deployments.contains(deployment);
    }

    private Set<Subject> deployments(ReadPoint at) {
        return Blocking.await(store.get(PARTITION, INDEX_KEY, at))
                .map(bytes -> Set.copyOf(ApiJson.read(bytes, Index.class).deployments())).orElse(Set.of());
    }

    /**
     * Adds minutes to what is stored of their times. After a failure the writer is of no more use.
     *
     * @param minutes at least one, and at most {@link MinuteBuffer#MAX_QUIET_MINUTES}, so that they fit into a batch
     * @param removed the deployments whose past is deleted
     */
    Writer append(Writer writer, List<MinuteBuffer.Minute> minutes, Set<Subject> removed) {
        List<RowOp> changes = new ArrayList<>();
        Set<Subject> deployments = new HashSet<>(writer.deployments());
        for (Subject subject : removed) {
            if (deployments.remove(subject)) {
                changes.add(new RowOp.DeleteRange(keyOf(subject, (byte) 0, 0), keyOf(subject, Byte.MAX_VALUE, 0)));
            }
        }
        minutes.stream().flatMap(minute -> minute.periods().keySet().stream()).distinct()
                .filter(subject -> !subject.equals(Subject.CLOUD) && !removed.contains(subject) && !deployments.contains(subject))
                .sorted(Comparator.comparingLong(Subject::createdAtMillis)).limit(MAX_DEPLOYMENTS - deployments.size()).toList()
                .forEach(deployments::add);
        if (!deployments.equals(writer.deployments())) {
            changes.add(new RowOp.Put(INDEX_KEY, ApiJson.write(new Index(List.copyOf(deployments)))));
        }
        Map<Slot, List<Period>> additions = new HashMap<>();
        minutes.forEach(minute -> minute.periods().forEach((subject, period) -> {
            if (subject.equals(Subject.CLOUD) || deployments.contains(subject)) {
                for (Ring ring : Ring.values()) {
                    Slot slot = new Slot(subject, ring, ring.slotOf(period.startMillis()));
                    additions.computeIfAbsent(slot, key -> new ArrayList<>())
                            .add(new Period(ring.startOf(period.startMillis()), period.series()));
                }
            }
        }));
        changes.addAll(merged(additions));
        if (!changes.isEmpty()) {
            Blocking.await(store.commit(new RowBatch(PARTITION, writer.epoch(), changes)));
        }
        return new Writer(writer.epoch(), Set.copyOf(deployments));
    }

    /** A row of the same time is added to, since another recorder may have begun it. One of another time is replaced. */
    private List<RowOp> merged(Map<Slot, List<Period>> additions) {
        List<RowOp> puts = new ArrayList<>();
        List<Slot> slots = List.copyOf(additions.keySet());
        for (int from = 0; from < slots.size(); from += READS_AT_ONCE) {
            List<Slot> round = slots.subList(from, Math.min(slots.size(), from + READS_AT_ONCE));
            var reads = round.stream().map(slot -> store.get(PARTITION, slot.key(), ReadPoint.latest())).toList();
            for (int i = 0; i < round.size(); i++) {
                Stream<Period> stored = Blocking.await(reads.get(i)).flatMap(Period::decode).stream();
                Period period = Stream.concat(stored, additions.get(round.get(i)).stream())
                        .reduce((old, more) -> old.startMillis() == more.startMillis() ? old.merge(more.series()) : more)
                        .orElseThrow();
                puts.add(new RowOp.Put(round.get(i).key(), period.encode()));
            }
        }
        return puts;
    }

    /** The subject's periods within the window, in no order. */
    List<Period> read(Subject subject, Window window) {
        Ring ring = window.ring();
        int first = ring.slotOf(window.fromMillis());
        int last = ring.slotOf(window.toMillis() - 1);
        List<Period> periods = scan(subject, ring, first, first <= last ? last : ring.slots - 1);
        if (first > last) {
            periods.addAll(scan(subject, ring, 0, last));
        }
        periods.removeIf(period -> !window.contains(period.startMillis()));
        return periods;
    }

    private List<Period> scan(Subject subject, Ring ring, int firstSlot, int lastSlot) {
        List<Period> periods = new ArrayList<>();
        byte[] from = keyOf(subject, ring.tag, firstSlot);
        RowPage page;
        do {
            RowRange range = RowRange.ascending(from, keyOf(subject, ring.tag, lastSlot + 1), ring.slots);
            page = Blocking.await(store.scan(PARTITION, range, ReadPoint.latest()));
            for (Row row : page.rows()) {
                Period.decode(row.value()).ifPresent(periods::add);
                from = Arrays.copyOf(row.key(), row.key().length + 1);
            }
        } while (page.more());
        return periods;
    }

    private static byte[] keyOf(Subject subject, byte ringTag, int slot) {
        byte[] name = subject.name().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(3 + name.length + Long.BYTES + Short.BYTES).put(PERIOD_PREFIX).put(name).put((byte) 0)
                .putLong(subject.createdAtMillis()).put(ringTag).putShort((short) slot).array();
    }
}
