package io.lazuli.fabric.deployment;

import io.lazuli.spec.agent.UnsavedSearch;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.VolumeMount;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells which running programs a request would end. Pure. */
public final class ReplacedPrograms {

    private ReplacedPrograms() {}

    /** There are none if the update changes nothing, or would be refused. */
    public static List<UnsavedSearch.Replaced> of(DeploymentState state, DeploymentRequest.StartUpdate start) {
        return new UpdateTransitions(state).decide(start, 0).event().map(event -> between(state, after(state, event)))
                .orElse(List.of());
    }

    /** The state after the event. An update that it begins or undoes has come to its end. */
    public static DeploymentState after(DeploymentState state, DeploymentEvent event) {
        DeploymentState next = state.apply(event);
        return event instanceof DeploymentEvent.UpdateEvent && next.update().isPresent()
                ? next.apply(new DeploymentEvent.UpdateEnded()) : next;
    }

    /** The programs of the one state that the other lacks, each with the volumes of its successor. */
    public static List<UnsavedSearch.Replaced> between(DeploymentState before, DeploymentState after) {
        Set<CopyId> staying = after.desiredCopies().stream().map(copy -> copy.spec().copy()).collect(Collectors.toSet());
        Map<InstanceKey, List<VolumeMount>> volumes = after.desiredInstances().stream()
                .collect(Collectors.toMap(InstanceSpec::key, spec -> spec.options().volumes().mounts()));
        return before.desiredCopies().stream().map(DesiredCopy::spec)
                .filter(spec -> spec.isolation() == Isolation.PROCESS && !staying.contains(spec.copy()))
                .map(spec -> new UnsavedSearch.Replaced(
                        spec.key(), spec.generation(), volumes.getOrDefault(spec.key(), List.of())))
                .toList();
    }
}
