package io.lazuli.spec.instance;

import java.util.Comparator;

/** Names one copy of an instance. A web instance has two while it is updated, and while a version is staged. */
public record CopyId(InstanceKey key, long generation) implements Comparable<CopyId> {

    private static final Comparator<CopyId> ORDER = Comparator.comparing(CopyId::key).thenComparingLong(CopyId::generation);

    @Override
    public int compareTo(CopyId other) {
        return ORDER.compare(this, other);
    }
}
