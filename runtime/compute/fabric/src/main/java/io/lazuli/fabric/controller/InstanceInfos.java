package io.lazuli.fabric.controller;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.fabric.api.FabricService.InstancePhase;
import io.lazuli.fabric.deployment.DesiredCopy;
import io.lazuli.fabric.deployment.EndedNode;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Puts together what people see of instances. */
final class InstanceInfos {

    private record Reported(NodeId node, InstanceStatus status) {}

    private InstanceInfos() {}

    /** Desired copies and those that still stop, in the order of keys. Of one key the desired ones come first. */
    static List<InstanceInfo> of(
            List<DesiredCopy> copies, Function<InstanceSpec, CopyObservation> observations, Collection<NodeReport> reports) {
        Map<CopyId, CopyObservation> seen = new HashMap<>();
        copies.forEach(copy -> seen.put(copy.spec().copy(), observations.apply(copy.spec())));
        Map<InstanceKey, List<Reported>> surplus = reports.stream()
                .flatMap(report -> report.instances().stream().map(status -> new Reported(report.node(), status)))
                .filter(one -> one.status().state() != InstanceState.STOPPED)
                .filter(one -> !seen.containsKey(one.status().copy())
                        || !seen.get(one.status().copy()).node().equals(Optional.of(one.node())))
                .collect(Collectors.groupingBy(one -> one.status().key()));
        List<InstanceInfo> infos = new ArrayList<>();
        for (DesiredCopy copy : copies) {
            List<Reported> others = surplus.getOrDefault(copy.spec().key(), List.of());
            infos.add(info(copy, seen.get(copy.spec().copy()), others)
                    .ofVersion(copy.version(), copy.use() == DesiredCopy.Use.STAGED));
        }
        Set<InstanceKey> desired = infos.stream().map(InstanceInfo::key).collect(Collectors.toSet());
        surplus.values().stream().flatMap(List::stream)
                .filter(one -> one.status().port() != 0 || !desired.contains(one.status().key()))
                .forEach(one -> infos.add(info(one.status(), one.node(), InstancePhase.STOPPING)));
        infos.sort(Comparator.comparing(InstanceInfo::key));
        return infos;
    }

    /** The same, which tells why it does not leave its drained node. */
    static InstanceInfo stuck(InstanceInfo info, String why) {
        String text = DeploymentApi.Instance.CANNOT_MOVE + why
                + (info.lastError().isEmpty() ? "" : "; last error: " + info.lastError());
        return new InstanceInfo(info.key(), info.node(), info.pid(), info.phase(), info.restartCount(), info.sinceMillis(), text,
                info.version(), info.staged());
    }

    /** A copy that waits for its predecessor to stop is shown as that one, unless that has a line of its own. */
    private static InstanceInfo info(DesiredCopy copy, CopyObservation observation, List<Reported> others) {
        InstanceKey key = copy.spec().key();
        if (copy.isBarred()) {
            return new InstanceInfo(key, Optional.empty(), Optional.empty(), InstancePhase.FAILED, 0,
                    copy.endedNodes().getLast().atMillis(), EndedNode.reason(copy.endedNodes()));
        }
        if (copy.isDone()) {
            return new InstanceInfo(
                    key, Optional.empty(), Optional.empty(), InstancePhase.DONE, 0, copy.done().orElseThrow().atMillis(), "");
        }
        if (observation.node().isEmpty()) {
            return new InstanceInfo(
                    key, Optional.empty(), Optional.empty(), InstancePhase.PENDING, 0, 0, observation.whyUnplaced());
        }
        NodeId node = observation.node().get();
        Optional<InstanceStatus> shown = observation.status().or(() -> others.stream()
                .filter(other -> other.node().equals(node) && other.status().port() == 0).map(Reported::status).findFirst());
        InstancePhase phase = !observation.reachable() ? InstancePhase.UNREACHABLE
                : observation.status().map(InstanceInfos::phase)
                        .orElse(shown.isPresent() ? InstancePhase.STOPPING : InstancePhase.STARTING);
        return shown.map(status -> info(status, node, phase))
                .orElseGet(() -> new InstanceInfo(key, Optional.of(node.value()), Optional.empty(), phase, 0, 0, ""));
    }

    /** A copy is shown as done only when that is stored. */
    private static InstancePhase phase(InstanceStatus status) {
        return status.state() == InstanceState.DONE ? InstancePhase.STOPPING : InstancePhase.valueOf(status.state().name());
    }

    private static InstanceInfo info(InstanceStatus status, NodeId node, InstancePhase phase) {
        return new InstanceInfo(status.key(), Optional.of(node.value()), Optional.of(status.pid()), phase, status.restartCount(),
                status.sinceMillis(), status.lastError());
    }
}
