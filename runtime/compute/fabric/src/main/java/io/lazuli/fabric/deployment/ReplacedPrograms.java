package io.lazuli.fabric.deployment;

import io.lazuli.host.InstanceKey;
import io.lazuli.host.InstanceSpec;
import io.lazuli.host.Isolation;
import io.lazuli.host.unsaved.UnsavedSearch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Tells which running programs an update would end. Pure. */
public final class ReplacedPrograms {

    private ReplacedPrograms() {}

    /** There are none if the update changes nothing, or would be refused. */
    public static List<UnsavedSearch.Replaced> of(DeploymentState state, DeploymentRequest.StartUpdate start) {
        Optional<DeploymentEvent> event = new UpdateTransitions(state).decide(start, 0).event();
        if (!(event.orElse(null) instanceof DeploymentEvent.UpdateStarted started)) {
            return List.of();
        }
        Map<InstanceKey, InstanceSpec> next = started.update().target().copies(state.name()).stream().map(DesiredCopy::spec)
                .collect(Collectors.toMap(InstanceSpec::key, spec -> spec));
        List<UnsavedSearch.Replaced> replaced = new ArrayList<>();
        for (DesiredCopy copy : state.desiredCopies()) {
            InstanceSpec spec = copy.spec();
            InstanceSpec successor = next.get(spec.key());
            if (spec.isolation() == Isolation.PROCESS && (successor == null || successor.generation() != spec.generation())) {
                replaced.add(new UnsavedSearch.Replaced(
                        spec.key(), spec.generation(), successor == null ? List.of() : successor.options().volumes().mounts()));
            }
        }
        return replaced;
    }
}
