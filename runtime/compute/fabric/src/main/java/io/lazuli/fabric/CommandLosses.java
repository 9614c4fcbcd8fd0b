package io.lazuli.fabric;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.fabric.api.EndingCommand;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.fabric.api.StoredState;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.controller.Controller;
import io.lazuli.fabric.controller.ControllerReply;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.ReplacedPrograms;
import io.lazuli.spec.agent.UnsavedSearch;
import io.lazuli.spec.instance.InstanceKey;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Tells which files a command would delete with the programs that it ends. It lets a copy of the deployment's state decide on the
 * command's request, so it changes nothing, and fails where the entity would refuse.
 */
record CommandLosses(FabricActors actors, VersionSwitches switches, int maxInstancesPerRole) {

    CompletionStage<ConfigApi.Losses> of(DeploymentState state, EndingCommand command, boolean quick) {
        if (allPrograms(state).isEmpty()) {
            return CompletableFuture.completedStage(ConfigApi.Losses.NONE);
        }
        return requestOf(state, command).thenApply(request -> after(state, request)).thenCompose(next ->
                search(ReplacedPrograms.between(state, next), quick).thenApply(found -> found.asLosses(
                        LossAdvice.of(found.findings(), next.roles()), writers(found, key -> key.role() + "/" + key.index()))));
    }

    /** Of the instances that a drain would move. Roles and instances are named with their deployment. */
    CompletionStage<ConfigApi.Losses> ofNode(String node, boolean quick) {
        return actors.askController(actors.deadlineNanos(), ControllerReply.Instances.class,
                replyTo -> new Controller.ListInstances(Optional.empty(), replyTo)).thenCompose(listed -> {
                    Set<InstanceKey> moving = listed.instances().stream().filter(info -> info.node().equals(Optional.of(node)))
                            .map(InstanceInfo::key).collect(Collectors.toSet());
                    return FabricActors.found(moving.stream().map(InstanceKey::deployment).distinct().toList(),
                            name -> actors.askDeployment(actors.deadlineNanos(), name, new DeploymentRequest.Get())
                                    .thenApply(Optional::of))
                            .thenCompose(states -> ofInstances(List.copyOf(states.values()), moving, quick));
                });
    }

    private CompletionStage<ConfigApi.Losses> ofInstances(List<DeploymentState> states, Set<InstanceKey> keys, boolean quick) {
        List<UnsavedSearch.Replaced> copies =
                states.stream().flatMap(state -> allPrograms(state).stream()).filter(copy -> keys.contains(copy.key())).toList();
        return search(copies, quick).thenApply(found -> found.asLosses(
                states.stream().sorted(Comparator.comparing(DeploymentState::name)).flatMap(state -> LossAdvice
                        .of(found.findings().stream().filter(one -> one.key().deployment().equals(state.name())).toList(),
                                state.roles()).stream()
                        .map(loss -> new ConfigApi.Loss(state.name() + "/" + loss.role(), loss.path(), loss.remedy()))).toList(),
                writers(found, InstanceKey::toString)));
    }

    private static List<UnsavedSearch.Replaced> allPrograms(DeploymentState state) {
        return ReplacedPrograms.between(state, DeploymentState.absent(state.name()));
    }

    private CompletionStage<DeploymentRequest> requestOf(DeploymentState state, EndingCommand command) {
        return switch (command) {
            case EndingCommand.RestartRoles restart -> CompletableFuture.completedStage(
                    new DeploymentRequest.StartRestart(UUID.randomUUID().toString(), restart.role(), UpdatePolicy.DEFAULT));
            case EndingCommand.RestartInstance restart ->
                    CompletableFuture.completedStage(new DeploymentRequest.RestartInstance(restart.role(), restart.index()));
            case EndingCommand.Stop stop -> CompletableFuture.completedStage(new DeploymentRequest.SetStopped(true));
            case EndingCommand.Remove remove ->
                    CompletableFuture.completedStage(new DeploymentRequest.Remove(StoredState.Disposal.KEEP));
            case EndingCommand.Scale scale -> CompletableFuture.completedStage(new DeploymentRequest.Scale(scale.counts()));
            case EndingCommand.RollBack back -> switches.previewRollBack(state, back.version(), back.change());
            case EndingCommand.Swap swap -> CompletableFuture.completedStage(VersionSwitches.previewSwap(state, swap.change()));
            case EndingCommand.DiscardStaged discard -> CompletableFuture.completedStage(new DeploymentRequest.DiscardStaged());
        };
    }

    private DeploymentState after(DeploymentState state, DeploymentRequest request) {
        DeploymentState.Decision decision = state.decide(request, maxInstancesPerRole, 0);
        decision.refusal().ifPresent(refused -> {
            throw new FabricException(refused.code(), refused.message());
        });
        return decision.event().map(event -> ReplacedPrograms.after(state, event)).orElse(state);
    }

    private CompletionStage<UnsavedSurvey.Result> search(List<UnsavedSearch.Replaced> copies, boolean quick) {
        return actors.unsavedSurvey().search(copies, quick ? UnsavedSurvey.QUICK_TIMEOUT : UnsavedSurvey.TIMEOUT);
    }

    private static List<String> writers(UnsavedSurvey.Result found, Function<InstanceKey, String> name) {
        return found.findings().stream().filter(finding -> !finding.paths().isEmpty()).map(UnsavedSearch.Finding::key)
                .distinct().sorted().map(name).toList();
    }
}
