package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.StoredState;
import io.lazuli.fabric.controller.Controller.Command;
import io.lazuli.fabric.controller.Controller.RemovalConfirmed;
import io.lazuli.fabric.controller.Controller.StateDisposed;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DeploymentState.Phase;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Completes the removal of deployments whose instances have stopped: it ends the identity, disposes of the stored state, confirms
 * to the entity and frees the name. At most one attempt runs for each name. A part of the controller's actor.
 */
final class RemovalDriver {

    private final ActorContext<Command> context;
    private final Fleet fleet;
    private final Names names;
    private final DeploymentReader reader;
    private final StoredState storedState;
    private final Consumer<DeploymentState> onState;
    private final Set<String> confirmingRemoval = new HashSet<>();

    /** @param onState applies the state that an entity has answered to the fleet, before it returns */
    RemovalDriver(ActorContext<Command> context, Fleet fleet, Names names, DeploymentReader reader, StoredState storedState,
            Consumer<DeploymentState> onState) {
        this.context = context;
        this.fleet = fleet;
        this.names = names;
        this.reader = reader;
        this.storedState = storedState;
        this.onState = onState;
    }

    /** Whether the deployment is gone, and its name is about to be forgotten. */
    boolean isFreeing(String name) {
        return confirmingRemoval.contains(name) && fleet.deployment(name).phase() == Phase.ABSENT;
    }

    /** Nothing of the deployment may run any more. */
    void complete(DeploymentState state) {
        String name = state.name();
        if (confirmingRemoval.add(name)) {
            context.pipeToSelf(storedState.endIdentity(name, state.createdAtMillis())
                            .thenCompose(ended -> storedState.dispose(name, state.revision(), state.disposal())),
                    (done, failure) -> new StateDisposed(name, state.revision(), Optional.ofNullable(failure)));
        }
    }

    /** The name stays taken until the state is gone. The next plan repeats what has failed. */
    void onStateDisposed(StateDisposed disposed) {
        if (disposed.failure().isPresent()) {
            context.getLog().warn("the state of '{}' is not deleted yet: {}",
                    disposed.name(), disposed.failure().get().toString());
            confirmingRemoval.remove(disposed.name());
        } else {
            reader.ask(disposed.name(), new DeploymentRequest.ConfirmRemoved(disposed.revision()), RemovalConfirmed::new);
        }
    }

    void onRemovalConfirmed(RemovalConfirmed confirmed) {
        confirmingRemoval.remove(confirmed.name());
        confirmed.state().ifPresent(onState);
        if (fleet.deployment(confirmed.name()).phase() == Phase.ABSENT) {
            names.forget(confirmed.name());
        }
    }
}
