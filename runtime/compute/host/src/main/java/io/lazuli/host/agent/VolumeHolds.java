package io.lazuli.host.agent;

import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.host.volume.InstanceVolumes.Obstacle;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.web.WebInstance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The assigned copies that their volumes keep from running. Part of a {@link NodeAgent}. */
final class VolumeHolds {

    private record Hold(InstanceSpec spec, Obstacle obstacle, long sinceMillis) {

        /** It has no failures, because the code is not to blame. */
        InstanceStatus status() {
            InstanceState state = obstacle.kind() == Obstacle.Kind.FAIL ? InstanceState.FAILED : InstanceState.STARTING;
            return new InstanceStatus(spec.key(), spec.generation(), state, 0, sinceMillis, obstacle.reason(), 0);
        }
    }

    private final InstanceVolumes volumes;
    private List<InstanceSpec> assigned = List.of();
    private Map<CopyId, Hold> holds = Map.of();

    VolumeHolds(InstanceVolumes volumes) {
        this.volumes = volumes;
        volumes.assign(assigned);
    }

    /** Reads the obstacles of the instances that the node shall run. Returns whether any has changed. */
    boolean update(List<InstanceSpec> instances, long nowMillis) {
        List<InstanceSpec> withVolumes = instances.stream().filter(InstanceSpec::hasVolumes).toList();
        if (!withVolumes.equals(assigned)) {
            assigned = withVolumes;
            volumes.assign(assigned);
        }
        Map<CopyId, Hold> before = holds;
        holds = new HashMap<>();
        for (InstanceSpec spec : assigned) {
            Hold old = before.get(spec.copy());
            volumes.obstacle(spec).ifPresent(obstacle -> holds.put(spec.copy(), new Hold(
                    spec, obstacle, old != null && old.obstacle().kind() == obstacle.kind() ? old.sinceMillis() : nowMillis)));
        }
        return !holds.equals(before);
    }

    boolean allows(InstanceSpec spec, boolean started) {
        Hold hold = holds.get(spec.copy());
        return hold == null || (started && hold.obstacle().kind().compareTo(Obstacle.Kind.FROZEN) <= 0);
    }

    /** A frozen copy answers nothing, and its health checks do not count. */
    Running shown(Running running) {
        Hold hold = holds.get(running.spec().copy());
        InstanceStatus own = running.status();
        return hold == null || hold.obstacle().kind() != Obstacle.Kind.FROZEN || own.state() != InstanceState.READY ? running
                : new Running(running.spec(), running.instance(), new InstanceStatus(own.key(), own.generation(),
                        InstanceState.UNHEALTHY, own.restartCount(), hold.sinceMillis(), hold.obstacle().reason(), own.pid(),
                        own.port(), own.failures()), running.stopping());
    }

    WebInstance published(Running running, String host) {
        WebInstance instance = shown(running).published(host);
        return volumes.gateOf(running.spec()).map(instance::withGate).orElse(instance);
    }

    void announceStop(boolean planned) {
        volumes.announceStop(planned);
    }

    /** Of a copy that does not run. It is empty without an obstacle. */
    Optional<InstanceStatus> status(InstanceSpec spec) {
        return Optional.ofNullable(holds.get(spec.copy())).map(Hold::status);
    }

    /** Of a copy that does not run. Gateways hold requests for one that is starting, and could take an error for a crash. */
    WebInstance published(InstanceSpec spec, String host) {
        return status(spec).filter(status -> status.state() == InstanceState.FAILED)
                .map(failed -> new WebInstance(spec, host, 0, InstanceState.FAILED, failed.lastError()))
                .orElseGet(() -> new WebInstance(spec, host, 0, InstanceState.STARTING, ""));
    }
}
