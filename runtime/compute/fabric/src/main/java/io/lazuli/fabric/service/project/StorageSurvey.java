package io.lazuli.fabric.service.project;

import io.lazuli.api.project.ProjectApi;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.service.Samples;
import io.lazuli.service.projects.StorageGauge;
import io.lazuli.service.projects.StorageKind;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How much projects use of their quotas of storage. Measuring asks other nodes, so only what has a quota is measured.
 *
 * @param used by project
 */
record StorageSurvey(List<ProjectEntry> projects, Map<StorageKind, Map<String, Long>> used) {

    static final StorageSurvey NONE = new StorageSurvey(List.of(), Map.of());

    private static final long BYTES_PER_MIB = 1L << 20;

    /** It blocks. */
    static StorageSurvey of(List<ProjectEntry> projects, List<StorageGauge> gauges) {
        Map<StorageKind, Map<String, Long>> used = new EnumMap<>(StorageKind.class);
        for (StorageGauge gauge : gauges) {
            Set<String> limited = projects.stream().filter(entry -> entry.storage().limit(gauge.kind()) != 0)
                    .map(ProjectEntry::name).collect(Collectors.toSet());
            if (!limited.isEmpty()) {
                used.put(gauge.kind(), gauge.measure().apply(limited));
            }
        }
        return new StorageSurvey(projects, used);
    }

    /** Sizes are in MiB, and rounded up. It is empty if the project has no such quota. */
    Optional<ProjectApi.Quota> quota(ProjectEntry entry, StorageKind kind) {
        long unit = kind == StorageKind.DATABASE_COUNT ? 1 : BYTES_PER_MIB;
        return Optional.of(new ProjectApi.Quota(Math.ceilDiv(useOf(entry, kind), unit), entry.storage().limit(kind) / unit))
                .filter(quota -> quota.limit() != 0);
    }

    void sample(Samples samples) {
        sample(samples, StorageKind.DATABASE_COUNT, "lazuli.project.databases", "lazuli.project.databases.limit", "Databases");
        sample(samples, StorageKind.DATABASE_BYTES, "lazuli.project.databases.bytes", "lazuli.project.databases.limit.bytes",
                "Bytes of databases");
        sample(samples, StorageKind.IMAGE_BYTES, "lazuli.project.images.bytes", "lazuli.project.images.limit.bytes",
                "Bytes of images");
        sample(samples, StorageKind.SNAPSHOT_BYTES, "lazuli.project.snapshots.bytes", "lazuli.project.snapshots.limit.bytes",
                "Bytes of snapshots");
    }

    private void sample(Samples samples, StorageKind kind, String useMetric, String limitMetric, String subject) {
        projects.stream().filter(entry -> entry.storage().limit(kind) != 0).forEach(entry -> {
            String[] labels = {"project", entry.name()};
            samples.gauge(useMetric, subject + " that count towards the quota of a project", useOf(entry, kind), labels);
            samples.gauge(limitMetric, subject + " that the quota of a project allows", entry.storage().limit(kind), labels);
        });
    }

    private long useOf(ProjectEntry entry, StorageKind kind) {
        return used.getOrDefault(kind, Map.of()).getOrDefault(entry.name(), 0L);
    }
}
