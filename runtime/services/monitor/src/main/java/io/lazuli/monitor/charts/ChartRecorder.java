package io.lazuli.monitor.charts;

import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.periodic.Periodic;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads the cloud while this node leads group 0, and stores the minutes. Minutes whose commit fails become a gap. */
final class ChartRecorder {

    static final Duration INTERVAL = Duration.ofSeconds(10);
    /** A deployment's past is deleted when so many readings in a row have not listed it. No reader gets it meanwhile. */
    static final int READINGS_UNTIL_DELETED = 30;

    private final StoredCharts charts;
    private final Supplier<CloudReading> cloud;
    private final BooleanSupplier leadsStore;
    private final Clock clock;
    private final Map<Subject, Integer> missedReadings = new HashMap<>();
    private Sampler sampler = new Sampler();
    private MinuteBuffer buffer = new MinuteBuffer();
    private Optional<StoredCharts.Writer> writer = Optional.empty();

    ChartRecorder(StoredCharts charts, Supplier<CloudReading> cloud, BooleanSupplier leadsStore, Clock clock) {
        this.charts = charts;
        this.cloud = cloud;
        this.leadsStore = leadsStore;
        this.clock = clock;
    }

    Periodic.OnLeader task() {
        return new Periodic.OnLeader("chart-recorder", INTERVAL, FormatLevel.SCALING, this::look, this::resign);
    }

    private void resign() {
        sampler = new Sampler();
        buffer = new MinuteBuffer();
        writer = Optional.empty();
        missedReadings.clear();
    }

    private void look() {
        CloudReading reading = cloud.get();
        reading.deployments().ifPresent(this::noteMissing);
        List<MinuteBuffer.Minute> due = buffer.add(clock.epochMillis(), sampler.sample(reading));
        if (due.isEmpty() || !leadsStore.getAsBoolean()) {
            return;
        }
        StoredCharts.Writer current = writer.orElseGet(charts::claim);
        // After a failure the next minute claims anew.
        writer = Optional.empty();
        Set<Subject> removed = missedReadings.entrySet().stream().filter(entry -> entry.getValue() >= READINGS_UNTIL_DELETED)
                .map(Map.Entry::getKey).collect(Collectors.toSet());
        writer = Optional.of(charts.append(current, due, removed));
    }

    private void noteMissing(List<DeploymentInfo> deployments) {
        Set<Subject> missing = new HashSet<>(writer.map(StoredCharts.Writer::deployments).orElse(missedReadings.keySet()));
        deployments.forEach(deployment -> missing.remove(Subject.of(deployment)));
        missedReadings.keySet().retainAll(missing);
        missing.forEach(subject -> missedReadings.merge(subject, 1, Integer::sum));
    }
}
