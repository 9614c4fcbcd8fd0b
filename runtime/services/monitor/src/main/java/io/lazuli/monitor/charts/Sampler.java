package io.lazuli.monitor.charts;

import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import io.lazuli.fabric.api.FabricService.RoleInfo;
import io.lazuli.monitor.load.RequestTally;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Makes the figures of all subjects from one reading of the cloud after another. It does no I/O. One thread. */
final class Sampler {

    private record Seen(long nanos, NodeReading reading) {}

    /** What one reading says of the roles. */
    private record Roles(
            long observedMillis, Map<RoleKey, RequestTally> requests, Map<RoleKey, NodeReading.RoleUse> uses,
            Map<RoleKey, CloudReading.QueueLength> queues) {

        Figures requestsOf(Collection<RoleKey> roles) {
            return Figures.ofRequests(observedMillis,
                    roles.stream().map(requests::get).filter(Objects::nonNull).reduce(RequestTally.NONE, RequestTally::plus));
        }

        /** Roles without instances use nothing. If they have some and none is measured, their use is unknown. */
        Figures gaugesOf(Map<RoleKey, RoleInfo> roles) {
            int ready = roles.values().stream().mapToInt(RoleInfo::ready).sum();
            Optional<NodeReading.RoleUse> use = roles.keySet().stream().map(uses::get).filter(Objects::nonNull)
                    .reduce(NodeReading.RoleUse::plus);
            Gauge unmeasured = ready == 0 ? Gauge.of(0) : Gauge.UNKNOWN;
            return Figures.ofGauges(Gauge.of(ready), use.map(sum -> Gauge.of(sum.cpuMillicores())).orElse(unmeasured),
                    use.map(sum -> Gauge.of(sum.residentBytes() / 1_024)).orElse(unmeasured), queueLengthOf(roles.keySet()));
        }

        /** A queue that several roles read counts once. */
        private Gauge queueLengthOf(Collection<RoleKey> roles) {
            List<OptionalLong> lengths = roles.stream().map(queues::get).filter(Objects::nonNull).distinct()
                    .map(CloudReading.QueueLength::messages).toList();
            return lengths.isEmpty() || lengths.stream().anyMatch(OptionalLong::isEmpty) ? Gauge.UNKNOWN
                    : Gauge.of(lengths.stream().mapToLong(OptionalLong::getAsLong).sum());
        }
    }

    private final Map<String, Seen> nodes = new HashMap<>();
    private Map<String, Subject> subjects = Map.of();
    /** When an edge node has last answered. */
    private OptionalLong countedNanos = OptionalLong.empty();

    /** The series of each subject by their names. Nothing is in it of which nothing is known. */
    Map<Subject, Map<String, Figures>> sample(CloudReading reading) {
        nodes.values().removeIf(seen -> reading.nanos() - seen.nanos() > Increase.MAX_INTERVAL_NANOS);
        List<Increase> increases = new ArrayList<>();
        boolean counted = false;
        for (Map.Entry<String, NodeReading> node : reading.nodes().entrySet()) {
            Seen last = nodes.put(node.getKey(), new Seen(reading.nanos(), node.getValue()));
            Optional<Increase> increase = Optional.ofNullable(last)
                    .flatMap(before -> Increase.between(before.reading(), node.getValue()));
            increase.ifPresent(increases::add);
            counted |= increase.isPresent() && node.getValue().edge();
        }
        long observedMillis = counted ? TimeUnit.NANOSECONDS.toMillis(reading.nanos() - countedNanos.orElseThrow()) : 0;
        if (reading.nodes().values().stream().anyMatch(NodeReading::edge)) {
            countedNanos = OptionalLong.of(reading.nanos());
        }
        Increase all = increases.stream().reduce(Increase.NONE, Increase::plus);
        Roles roles = new Roles(observedMillis, all.roles(), uses(reading), reading.queues());

        Map<String, Figures> cloud = new HashMap<>();
        cloud.put(Subject.TOTAL, Figures.ofRequests(observedMillis, all.web()));
        cloud.put(Subject.STORAGE, Figures.ofRequests(observedMillis, all.storage()));
        if (!increases.isEmpty()) {
            long heapBytes = reading.nodes().values().stream().mapToLong(node -> node.load().heapBytes()).sum();
            cloud.put(Subject.NODES,
                    Figures.ofGauges(Gauge.UNKNOWN, Gauge.of(all.cpuMillicores()), Gauge.of(heapBytes / 1_024), Gauge.UNKNOWN));
        }
        Map<Subject, Map<String, Figures>> sample = new HashMap<>();
        reading.deployments().ifPresent(deployments -> {
            cloud.merge(Subject.TOTAL, roles.gaugesOf(rolesOf(deployments)), Figures::merge);
            deployments.forEach(deployment -> sample.put(Subject.of(deployment), seriesOf(deployment, roles)));
            subjects = deployments.stream().collect(Collectors.toMap(DeploymentInfo::name, Subject::of));
        });
        cloud.values().removeIf(Figures.UNKNOWN::equals);
        if (!cloud.isEmpty()) {
            sample.put(Subject.CLOUD, cloud);
        }
        return sample;
    }

    private Map<String, Figures> seriesOf(DeploymentInfo deployment, Roles roles) {
        Subject subject = Subject.of(deployment);
        // Nodes count by name. If the name has changed hands since the last reading, the counts may be the predecessor's.
        if (!subjects.getOrDefault(deployment.name(), subject).equals(subject)) {
            return Map.of();
        }
        Map<RoleKey, RoleInfo> own = rolesOf(List.of(deployment));
        Map<String, Figures> series = new HashMap<>();
        series.put(Subject.TOTAL, roles.requestsOf(own.keySet()).merge(roles.gaugesOf(own)));
        own.forEach((key, role) ->
                series.put(key.role(), roles.requestsOf(List.of(key)).merge(roles.gaugesOf(Map.of(key, role)))));
        return series;
    }

    private static Map<RoleKey, RoleInfo> rolesOf(List<DeploymentInfo> deployments) {
        Map<RoleKey, RoleInfo> roles = new HashMap<>();
        deployments.forEach(info -> info.roles().forEach(role -> roles.put(new RoleKey(info.name(), role.name()), role)));
        return roles;
    }

    private static Map<RoleKey, NodeReading.RoleUse> uses(CloudReading reading) {
        return reading.nodes().values().stream().flatMap(node -> node.uses().stream()).collect(
                Collectors.toMap(use -> new RoleKey(use.deployment(), use.role()), use -> use, NodeReading.RoleUse::plus));
    }
}
