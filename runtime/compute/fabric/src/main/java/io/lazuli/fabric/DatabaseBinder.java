package io.lazuli.fabric;

import io.lazuli.api.Permission;
import io.lazuli.api.fabric.Accepted;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateService.DatabaseUse;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.ServiceRefusal;
import io.lazuli.service.databases.DatabaseBindings;
import io.lazuli.service.databases.DatabaseBindings.Database;
import io.lazuli.spec.role.DatabaseRef;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Finds or creates the databases that a version names. Nothing is read for a version that names none.
 *
 * @param bindings empty for a fabric without a cloud around it
 */
record DatabaseBinder(FabricActors actors, Optional<DatabaseBindings> bindings) {

    /** @param warnings sentences for people */
    record Bound(DeployablePackage pinned, List<String> warnings) {}

    /** No database is created for a version that quotas or the rules of projects refuse. */
    CompletionStage<Bound> bind(DeploymentState state, Cause cause, DeployablePackage checked, boolean create) {
        List<DatabaseRef> named = checked.databases();
        if (named.isEmpty()) {
            return CompletableFuture.completedStage(new Bound(checked, List.of()));
        }
        String project = actors.projectOf(state);
        boolean operatesProject = actors.requester().caller().mayInProject(Permission.OPERATE, project);
        if (!operatesProject) {
            DatabasePins.requireInUse(state, named, project);
        }
        return actors.reached(checked.formatLevel(), checked.feature()).thenCompose(level -> of(project)).thenCompose(before -> {
            List<String> wanted = create && operatesProject ? DatabasePins.toCreate(named, before, project) : List.of();
            CompletionStage<List<Database>> now = wanted.isEmpty() ? CompletableFuture.completedStage(before)
                    : checkAdmission(state, cause, checked).thenCompose(admitted -> create(project, wanted));
            return now.thenApply(own -> {
                DatabasePins.requireAll(named, own, project, operatesProject && (cause == Cause.DEPLOY || cause == Cause.STAGE));
                return new Bound(checked.withDatabases(DatabasePins.newest(named, own)), Stream.of(
                        wanted.stream().map(name -> "the database '" + name + "'" + Accepted.CREATED_DATABASE),
                        DatabasePins.surprises(state, cause, checked).stream(),
                        DatabasePins.hiddenAddresses(checked.roles()).stream()).flatMap(sentences -> sentences).toList());
            });
        });
    }

    /** Returns the warnings. The staged instances have their logins already, so a swap can only be refused. */
    List<String> checkSwap(DeploymentState state) {
        List<DatabaseRef> staged = state.versions().staged().map(Version::databases).orElse(List.of());
        String project = actors.projectOf(state);
        if (!actors.requester().caller().mayInProject(Permission.OPERATE, project)) {
            DatabasePins.requireInUse(state, staged, project);
        }
        return DatabasePins.loginsLostBySwap(state.current().databases(), staged);
    }

    /** For a restore, which may bring the databases later. */
    CompletionStage<DeployablePackage> pinExisting(DeployablePackage checked) {
        return checked.databases().isEmpty() ? CompletableFuture.completedStage(checked) : of(actors.requester().project())
                .thenApply(own -> checked.withDatabases(DatabasePins.newest(checked.databases(), own)));
    }

    /** Fails if the instances of a stopped deployment could not start. */
    CompletionStage<Void> requireAll(DeploymentState state) {
        return of(state).thenAccept(
                own -> DatabasePins.requireAll(state.current().databases(), own, actors.projectOf(state), false));
    }

    static CompletionStage<DatabaseUse> use(DeploymentState state, JobService jobs) {
        List<DatabaseRef> named = DatabasePins.named(state);
        return state.phase() != DeploymentState.Phase.ACTIVE
                ? CompletableFuture.completedStage(new DatabaseUse(List.of(), List.of()))
                : jobs.list(state.name()).thenApply(runs -> new DatabaseUse(named,
                        Stream.concat(state.stopped() ? Stream.empty() : named.stream(), runs.databases().stream()).toList()));
    }

    /** The databases of its project, if it names any. */
    CompletionStage<List<Database>> of(DeploymentState state) {
        return DatabasePins.named(state).isEmpty() ? CompletableFuture.completedStage(List.of()) : of(actors.projectOf(state));
    }

    private CompletionStage<List<Database>> of(String project) {
        return bindings.map(DatabaseBindings::list).orElseGet(() -> CompletableFuture.completedStage(List.of()))
                .thenApply(all -> all.stream().filter(database -> database.project().equals(project)).toList());
    }

    private CompletionStage<?> checkAdmission(DeploymentState state, Cause cause, DeployablePackage checked) {
        return actors.check(state.name(), state.phase() == DeploymentState.Phase.ABSENT
                ? new DeploymentRequest.Deploy("", checked.digest(), checked.roles(), checked.overrides())
                : new DeploymentRequest.StartUpdate(
                        "", state.revision(), cause, checked.spec(), state.current().overrides(), UpdatePolicy.DEFAULT));
    }

    private CompletionStage<List<Database>> create(String project, List<String> names) {
        CompletionStage<Void> all = CompletableFuture.completedStage(null);
        for (String name : names) {
            all = all.thenCompose(earlier -> bindings.orElseThrow().create(project, name).exceptionally(failure -> {
                boolean lasting = Failures.cause(failure) instanceof ServiceRefusal refusal && !refusal.isTemporary();
                throw new FabricException(lasting ? FabricErrorCode.DATABASE_NOT_CREATED : FabricErrorCode.UNAVAILABLE,
                        "cannot create the database '" + name + "': " + FabricAsking.rootMessage(failure), failure);
            }));
        }
        return all.thenCompose(created -> of(project));
    }
}
