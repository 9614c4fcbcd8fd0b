package io.lazuli.fabric.service.project;

import io.lazuli.api.access.IsolationApi;
import io.lazuli.fabric.api.CustomHost;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.fabric.project.WildcardRules;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Grants and revokes wildcards. A change is stored, compared with the routes again, and undone if they no longer fit. A deploy
 * claims its hosts and then reads the grants again. So one of the two sees the other.
 *
 * @param hosts fails while a node knows no wildcards, and would drop them when it stores the projects
 */
record WildcardGrants(StoredProjects stored, Supplier<CompletionStage<List<CustomHost>>> hosts, String cloudDomain) {

    private static final int MAX_FINDINGS = 30;

    /** The result is warnings for people. */
    CompletionStage<List<String>> grant(String project, String wildcard) {
        List<String> wanted = List.of(wildcard);
        return grantBy(table -> table.changed(project, entry -> entry.granted(wanted)), project, wanted)
                .thenApply(granted -> warnings(project, wildcard));
    }

    /** Stores a change that gives these wildcards to the project. */
    CompletionStage<Void> grantBy(UnaryOperator<ProjectTable> change, String project, List<String> wildcards) {
        return stored.read().thenCompose(table -> {
            List<String> added = change.apply(table).get(project).wildcards().stream()
                    .filter(wildcard -> !WildcardRules.isGranted(table, project, wildcard)).toList();
            return requireFree(project, wildcards).thenCompose(free -> stored.change(change))
                    .thenCompose(changed -> undoUnless(requireFree(project, wildcards), project, entry -> entry.revoked(added)));
        });
    }

    /** It also succeeds if the project does not have the wildcard. */
    CompletionStage<Void> revoke(String project, String wildcard) {
        List<String> ended = List.of(wildcard);
        return requireUnused(project, wildcard).thenCompose(unused -> stored.read())
                .thenCompose(table -> !table.get(project).wildcards().contains(wildcard) ? CompletableFuture.completedStage(null)
                        : change(project, entry -> entry.revoked(ended)).thenCompose(
                                changed -> undoUnless(requireUnused(project, wildcard), project, entry -> entry.granted(ended))));
    }

    /** The routes that contradict the grants. A recovery leaves such routes, or a crash in the middle of a race. */
    CompletionStage<List<IsolationApi.Finding>> findings() {
        return !stored.level().hasReached(FormatLevel.GATEWAY) ? CompletableFuture.completedStage(List.of())
                : hosts.get().thenCombine(stored.read(), (all, table) -> all.stream()
                        .flatMap(one -> WildcardRules.refusal(table, one.project(), one.host()).stream()
                                .map(refusal -> new IsolationApi.Finding(
                                        one.deployment() + " serves " + one.host() + " against the grants of wildcards",
                                        "it keeps the route, but a restore would refuse it", refusal.getMessage())))
                        .limit(MAX_FINDINGS).toList());
    }

    CompletionStage<Void> requireFree(String project, List<String> wildcards) {
        return hosts.get().thenAccept(all -> wildcards.forEach(wildcard -> WildcardRules.requireFree(wildcard, project, all)));
    }

    private CompletionStage<Void> requireUnused(String project, String wildcard) {
        return hosts.get().thenAccept(all -> WildcardRules.requireUnused(wildcard, project, all));
    }

    private CompletionStage<Void> undoUnless(CompletionStage<Void> check, String project, UnaryOperator<ProjectEntry> undo) {
        return check.exceptionallyCompose(failure -> !isConflict(failure) ? CompletableFuture.failedStage(failure)
                : change(project, undo).thenCompose(undone -> CompletableFuture.failedStage(failure)));
    }

    /** After any other failure the client repeats its request, and an undoing might come after that. */
    private static boolean isConflict(Throwable failure) {
        return Failures.cause(failure) instanceof FabricException refusal && refusal.code() == FabricErrorCode.ROUTE_TAKEN;
    }

    private CompletionStage<ProjectTable> change(String project, UnaryOperator<ProjectEntry> change) {
        return stored.change(table -> table.changed(project, change));
    }

    private List<String> warnings(String project, String wildcard) {
        String signIn = "if a role on " + wildcard + " has sign-in, every such name must lead to this cloud: whoever serves one"
                + " elsewhere can sign in to that role as its visitors";
        return !wildcard.equals("*." + cloudDomain) ? List.of(signIn) : List.of(signIn, cloudDomain + " is the cloud's domain,"
                + " so any project takes a name from project '" + project + "' by giving it to a deployment");
    }
}
