package io.lazuli.fabric;

import io.lazuli.fabric.api.BuildChange;
import io.lazuli.fabric.api.BuildInputs;
import io.lazuli.fabric.api.BuildOptions;
import io.lazuli.fabric.api.BuildOptions.Source;
import io.lazuli.fabric.api.BuildOptions.Variable;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.fabric.api.UpdateService.Accepted;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.fabric.deployment.BuildLedger;
import io.lazuli.fabric.deployment.BuildOrder;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DeploymentState.Phase;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.spec.role.SecretRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** The part of updates that concerns builds: what a build gets, and what a deployment remembers. Keeps no state. */
record DeploymentBuilds(FabricActors actors, SecretValues secrets) {

    static final String FEATURE = "builds and Heroku's rules, which need format level " + FormatLevel.BUILDS;
    private static final String NAMED_DOCKERFILE = "a named Dockerfile, which needs format level " + FormatLevel.RECIPES;

    /** An existing deployment gets its ledger now, so that only a choice of other code outdates the build. */
    CompletionStage<BuildInputs> open(DeploymentState found, Change change) {
        if (found.phase() == Phase.REMOVING) {
            throw new FabricException(FabricErrorCode.DEPLOYMENT_ALREADY_EXISTS, DeploymentState.textOfRemoving(found.name()));
        }
        Admission.checkProject(found, actors.requester(), found.phase() == Phase.ABSENT, true);
        return actors.reached(FormatLevel.BUILDS, FEATURE).thenCompose(level -> check(found, change))
                .thenCompose(warnings -> found.phase() == Phase.ACTIVE && found.builds().isEmpty()
                        ? actors.change(found.name(), new DeploymentRequest.ChangeBuilds(BuildOptions.Edit.NONE))
                        : CompletableFuture.completedStage(found))
                .thenCompose(state -> inputs(state, change));
    }

    private CompletionStage<BuildInputs> inputs(DeploymentState state, Change change) {
        BuildLedger ledger = BuildLedger.of(state);
        BuildOptions options = ledger.options().after(change.build().edit());
        Map<String, Variable> variables = BuildVariables.resolved(options, state.latest(), change);
        return pinned(state, variables).thenApply(pinned -> new BuildInputs(
                state.tenure(), actors.projectOf(state), state.revision(), ledger.highestBuild(),
                Optional.of(options.command()).filter(line -> !line.isEmpty()), textsOf(variables, Source.VALUE), pinned));
    }

    /** Refuses early what the entity would refuse, before databases are made for it. Gives the warnings. */
    CompletionStage<List<String>> check(DeploymentState state, Change change) {
        BuildChange build = change.build();
        if (build.equals(BuildChange.NONE) || state.versions().entryOf(change.requestId()).isPresent()) {
            return CompletableFuture.completedStage(List.of());
        }
        BuildOrder.objection(state, build).ifPresent(refused -> {
            throw new FabricException(refused.code(), refused.message());
        });
        Set<String> known = BuildLedger.of(state).options().variables().keySet();
        return requireLevel(actors, build.edit()).thenCompose(level -> pinned(state, build.edit().variables()))
                .thenApply(exist -> build.edit().unset().stream().filter(key -> !known.contains(key))
                        .map(key -> "'" + key + "' was not set for builds; these were: " + new TreeSet<>(known)).toList());
    }

    static CompletionStage<?> requireLevel(FabricActors actors, BuildOptions.Edit edit) {
        return edit.namesDockerfile() ? actors.reached(FormatLevel.RECIPES, NAMED_DOCKERFILE)
                : actors.reached(FormatLevel.BUILDS, FEATURE);
    }

    /** Makes no version, so it also works during an update. */
    CompletionStage<Accepted> remember(DeploymentState state, BuildOptions.Edit edit) {
        return actors.change(state.name(), new DeploymentRequest.ChangeBuilds(edit))
                .thenApply(changed -> new Accepted(UpdateService.Effect.UNCHANGED, changed.versions().number()));
    }

    /** The newest version of each secret. Fails if the project lacks one. */
    private CompletionStage<Map<String, SecretRef>> pinned(DeploymentState state, Map<String, Variable> variables) {
        String project = actors.projectOf(state);
        Map<String, String> names = textsOf(variables, Source.SECRET);
        return FabricActors.found(List.copyOf(names.keySet()), key -> secrets.newest(project, names.get(key))
                .thenApply(newest -> Optional.of(
                        new SecretRef(names.get(key), newest.orElseThrow(() -> SecretPins.notFound(project, names.get(key)))))));
    }

    private static Map<String, String> textsOf(Map<String, Variable> variables, Source source) {
        return variables.entrySet().stream().filter(variable -> variable.getValue().source() == source)
                .collect(Collectors.toMap(Map.Entry::getKey, variable -> variable.getValue().text()));
    }
}
