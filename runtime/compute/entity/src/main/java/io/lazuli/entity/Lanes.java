package io.lazuli.entity;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Several actors of one kind, so that a large machine is not limited by one core. A shard always has the same one. */
record Lanes<T>(List<T> all) {

    /** Fewer lanes make larger batches. */
    private static final int CORES_PER_LANE = 4;
    private static final int MAX_LANES = 8;

    static <T> Lanes<T> forCores(int cores, IntFunction<T> lane) {
        return new Lanes<>(IntStream.range(0, Math.min(Math.ceilDiv(cores, CORES_PER_LANE), MAX_LANES)).mapToObj(lane).toList());
    }

    T of(ShardId id) {
        return all.get(Math.floorMod(id.hashCode(), all.size()));
    }
}
