package io.lazuli.fabric;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.host.unsaved.UnsavedFiles;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.agent.UnsavedSearch;
import io.lazuli.spec.role.RoleSpec;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.receptionist.Receptionist;

/** Asks the nodes which files would be deleted with some programs. */
record UnsavedSurvey(ActorSystem<?> system, FormatLevel level) {

    /** Long enough for a whole search. */
    static final Duration TIMEOUT = UnsavedFiles.SEARCH_TIMEOUT.plusSeconds(1);
    /** For a command that only warns, and must not be held up. Most searches take a small part of it. */
    static final Duration QUICK_TIMEOUT = Duration.ofMillis(1_500);

    /** The flags are those of {@link ConfigApi.Losses}. */
    record Result(List<UnsavedSearch.Finding> findings, boolean partial, boolean unsupported) {

        ConfigApi.Losses asLosses(List<ConfigApi.Loss> losses, List<String> instances) {
            return new ConfigApi.Losses(losses, partial, instances, unsupported ? true : null);
        }
    }

    /** @param next the roles after the update */
    CompletionStage<ConfigApi.Losses> of(List<UnsavedSearch.Replaced> copies, List<RoleSpec> next) {
        return search(copies, TIMEOUT).thenApply(result -> result.asLosses(LossAdvice.of(result.findings(), next), List.of()));
    }

    /** It ends as soon as each copy has its finding, so a silent node delays only the checks of what may run there. */
    CompletionStage<Result> search(List<UnsavedSearch.Replaced> copies, Duration timeout) {
        if (copies.isEmpty() || !level.hasReached(FormatLevel.VOLUMES)) {
            return CompletableFuture.completedStage(new Result(List.of(), false, !copies.isEmpty()));
        }
        return Asking.<Receptionist.Command, Receptionist.Listing>ask(
                system.receptionist(), replyTo -> Receptionist.find(UnsavedSearch.SERVICE_KEY, replyTo), timeout, system)
                .thenCompose(listing -> ask(listing, copies, timeout));
    }

    CompletionStage<Result> ask(Receptionist.Listing listing, List<UnsavedSearch.Replaced> copies, Duration timeout) {
        Set<ActorRef<UnsavedSearch.Request>> reachable = listing.getServiceInstances(UnsavedSearch.SERVICE_KEY);
        boolean allReachable = reachable.size() == listing.getAllServiceInstances(UnsavedSearch.SERVICE_KEY).size();
        Queue<UnsavedSearch.Finding> findings = new ConcurrentLinkedQueue<>();
        CompletableFuture<Boolean> allFound = new CompletableFuture<>();
        CompletableFuture<Boolean> allHeard = CompletableFuture.allOf(reachable.stream()
                .map(node -> Asking.<UnsavedSearch.Request, UnsavedSearch.Reply>ask(
                        node, replyTo -> new UnsavedSearch.Request(copies, replyTo), timeout, system).thenAccept(reply -> {
                            findings.addAll(reply.findings());
                            if (findings.size() >= copies.size()) {
                                allFound.complete(true);
                            }
                        }))
                .toArray(CompletableFuture<?>[]::new)).handle((done, silence) -> silence == null && allReachable);
        return allFound.applyToEither(allHeard, heard -> new Result(
                List.copyOf(findings), !heard || findings.stream().anyMatch(finding -> !finding.complete()),
                findings.stream().anyMatch(UnsavedSearch.Finding::unsupported)));
    }

    /** The findings of the nodes that answer in time. */
    CompletionStage<List<UnsavedSearch.Finding>> findings(List<UnsavedSearch.Replaced> copies) {
        return search(copies, TIMEOUT).thenApply(Result::findings);
    }
}
