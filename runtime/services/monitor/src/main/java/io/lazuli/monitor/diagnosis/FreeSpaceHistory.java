package io.lazuli.monitor.diagnosis;

import io.lazuli.kernel.DataDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The free bytes of a node's disks in the last hours. Kept in memory only. Any thread may use it. */
final class FreeSpaceHistory {

    private static final int MAX_SAMPLES = 360;

    record Sample(long ageMillis, long freeBytes) {}

    private record Taken(long atNanos, long freeBytes) {}

    private final Map<String, Deque<Taken>> byPath = new HashMap<>();

    void sample(List<Path> places, long nowNanos) {
        for (Path place : places) {
            try {
                add(place.toString(), new Taken(nowNanos, DataDisk.of(place).freeBytes()));
            } catch (IOException toldByTheProbe) {
                continue;
            }
        }
    }

    private synchronized void add(String path, Taken taken) {
        Deque<Taken> samples = byPath.computeIfAbsent(path, key -> new ArrayDeque<>());
        if (samples.size() == MAX_SAMPLES) {
            samples.removeFirst();
        }
        samples.addLast(taken);
    }

    /** By path, the oldest first. */
    synchronized Map<String, List<Sample>> samples(long nowNanos) {
        Map<String, List<Sample>> samples = new HashMap<>();
        byPath.forEach((path, all) -> samples.put(path, all.stream()
                .map(taken -> new Sample(TimeUnit.NANOSECONDS.toMillis(nowNanos - taken.atNanos()), taken.freeBytes()))
                .toList()));
        return samples;
    }
}
