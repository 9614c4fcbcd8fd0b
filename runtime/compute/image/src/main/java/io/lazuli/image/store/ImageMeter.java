package io.lazuli.image.store;

import io.lazuli.packing.image.Blob;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import io.lazuli.service.usage.UsageSink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Bills each project for its distinct blobs, so no bill tells what other projects have. One thread at a time. */
final class ImageMeter {

    /** The word in bills. */
    static final String RESOURCE = "image";
    static final long MAX_INTERVAL_MILLIS = 20_000;
    /** While a node was paused for longer, another has counted. */
    static final long MAX_GAP_SECONDS = 60;

    private record ProjectBlob(String project, Blob blob) {}

    private OptionalLong countedUntilNanos = OptionalLong.empty();

    /** Counts the whole seconds since the last call. The time is monotonic. */
    void count(List<DeploymentImages> deployments, long nowNanos, UsageSink usage) {
        long fromNanos = countedUntilNanos.orElse(nowNanos);
        long seconds = TimeUnit.NANOSECONDS.toSeconds(nowNanos - fromNanos);
        countedUntilNanos = OptionalLong.of(fromNanos + TimeUnit.SECONDS.toNanos(seconds));
        if (seconds > 0) {
            shares(deployments).forEach((name, bytes) -> usage.add(
                    new UsageKey(Owner.deployment(name), Meter.STORAGE, RESOURCE, ""),
                    Math.min(seconds, MAX_GAP_SECONDS) * bytes));
        }
    }

    /** Bytes by deployment. The deployments of a project that use a blob share it equally, and the shares add up to its size. */
    static Map<String, Long> shares(List<DeploymentImages> deployments) {
        Map<ProjectBlob, List<String>> users = new HashMap<>();
        for (DeploymentImages one : deployments) {
            one.blobs().forEach(blob ->
                    users.computeIfAbsent(new ProjectBlob(one.project(), blob), any -> new ArrayList<>()).add(one.deployment()));
        }
        Map<String, Long> shares = new HashMap<>();
        users.forEach((shared, names) -> {
            for (int index = 0; index < names.size(); index++) {
                shares.merge(names.get(index), (shared.blob().sizeBytes() + index) / names.size(), Long::sum);
            }
        });
        return shares;
    }

    void resign() {
        countedUntilNanos = OptionalLong.empty();
    }
}
