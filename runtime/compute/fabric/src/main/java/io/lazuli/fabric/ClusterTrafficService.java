package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.TrafficService;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.fabric.deployment.WebRoles;
import io.lazuli.kernel.FormatLevel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Hands maintenance and staged shares to the entities of deployments. Keeps no state. */
record ClusterTrafficService(FabricActors actors) implements TrafficService {

    static final String FEATURE = "maintenance and shares of the traffic";

    @Override
    public CompletionStage<TrafficService.Status> status(String name) {
        return withState(name, CompletableFuture::completedStage);
    }

    @Override
    public CompletionStage<TrafficService.Status> setMaintenance(String name, boolean on) {
        return withState(name, state -> actors.change(name, new DeploymentRequest.SetMaintenance(on)));
    }

    @Override
    public CompletionStage<TrafficService.Status> setStagedShare(String name, int version, int percent) {
        return withState(name, state -> actors.change(name, checkedShare(state, version, percent)));
    }

    /** A shared request passes the sign-ins of both versions, so a stricter staged one would lock visitors out by chance. */
    static DeploymentRequest checkedShare(DeploymentState state, int version, int percent) {
        state.versions().staged().filter(staged -> percent > 0).ifPresent(staged -> {
            SignInChanges towardsLive = new SignInChanges(
                    staged.roles(), state.roles().stream().filter(role -> staged.role(role.name()).isPresent()).toList());
            if (towardsLive.opensAny()) {
                throw new FabricException(FabricErrorCode.UPDATE_CONFLICT, "the staged version of '" + state.name()
                        + "' has a stricter sign-in and would lock visitors out: in the live one, "
                        + towardsLive.clauses().collect(Collectors.joining(", "))
                        + "; stage it with the same sign-in, or run 'lazuli swap " + state.name() + "'");
            }
        });
        return new DeploymentRequest.SetStagedShare(version == 0 ? stagedVersion(state) : version, percent);
    }

    private CompletionStage<TrafficService.Status> withState(
            String name, Function<DeploymentState, CompletionStage<DeploymentState>> work) {
        return FabricActors.answering(name, () -> actors.reached(FormatLevel.GATEWAY, FEATURE)
                .thenCompose(level -> actors.existing(actors.deadlineNanos(), name)).thenCompose(work)
                .thenApply(state -> new TrafficService.Status(state.traffic(), state.versions().number(), stagedVersion(state),
                        state.phase() == DeploymentState.Phase.ACTIVE
                                && WebRoles.served(state).stream().anyMatch(role -> !role.staged()))));
    }

    private static int stagedVersion(DeploymentState state) {
        return state.versions().staged().map(Version::number).orElse(0);
    }
}
