package io.lazuli.storage.store.local;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** What is known to be wrong with the replicas of this node, for warnings and metrics. Any thread may use it. */
public final class StoreDamage {

    public enum Kind {
        /** Rows are damaged. A sound copy is being looked for. */
        ROWS,
        /** Rows are damaged, and the last search for a sound copy has failed. */
        ROWS_WITHOUT_COPY,
        /** The log is damaged, and the group has no majority without this replica. */
        LOG,
        /** The replica may have forgotten something, and is out of use. */
        SET_ASIDE,
        /** The replica has contradicted its group, is out of use, and is kept. */
        DIVERGED,
        /** Another replica has other entries or rows, and no majority has decided. */
        DISPUTED
    }

    /** @param what a clause for a person, which names the file or the evidence */
    public record Finding(int group, Kind kind, String what) {}

    private final Map<String, Finding> bySource = new ConcurrentHashMap<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final AtomicLong repairs = new AtomicLong();
    private final AtomicLong scrubbedBytes = new AtomicLong();

    StoreDamage() {}

    public List<Finding> findings() {
        return bySource.values().stream()
                .sorted(Comparator.comparingInt(Finding::group).thenComparing(Finding::kind).thenComparing(Finding::what))
                .toList();
    }

    /** How often rows were rebuilt or a replica was replaced since the node started. */
    public long repairs() {
        return repairs.get();
    }

    /** What scrubbing and digests have read since the node started. */
    public long scrubbedBytes() {
        return scrubbedBytes.get();
    }

    /** Calls {@code listener} after each change of the findings, on the thread that made it. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** @param source has one finding at most */
    public void set(String source, Optional<Finding> finding) {
        Finding before = finding.isPresent() ? bySource.put(source, finding.get()) : bySource.remove(source);
        if (!Optional.ofNullable(before).equals(finding)) {
            listeners.forEach(Runnable::run);
        }
    }

    void repaired() {
        repairs.incrementAndGet();
    }

    public void scrubbed(long bytes) {
        scrubbedBytes.addAndGet(bytes);
    }
}
