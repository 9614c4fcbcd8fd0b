package io.lazuli.fabric;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.fabric.deployment.RoleSpec;
import io.lazuli.host.unsaved.UnsavedFiles;
import io.lazuli.host.unsaved.UnsavedSearch;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.FormatLevel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** Asks the nodes which files an update would delete. */
record UnsavedSurvey(ActorSystem<?> system, FormatLevel level) {

    private static final Duration TIMEOUT = UnsavedFiles.SEARCH_TIMEOUT.plusSeconds(1);

    /** @param next the roles after the update */
    CompletionStage<ConfigApi.Losses> of(List<UnsavedSearch.Replaced> copies, List<RoleSpec> next) {
        if (copies.isEmpty() || !level.hasReached(FormatLevel.VOLUMES)) {
            return CompletableFuture.completedStage(ConfigApi.Losses.NONE);
        }
        return Asking.<UnsavedSearch.Request, UnsavedSearch.Reply>askAll(
                UnsavedSearch.SERVICE_KEY, replyTo -> new UnsavedSearch.Request(copies, replyTo), TIMEOUT, system)
                .thenApply(replies -> {
                    List<UnsavedSearch.Finding> findings =
                            replies.stream().flatMap(Optional::stream).flatMap(reply -> reply.findings().stream()).toList();
                    boolean heard = findings.size() >= copies.size() || replies.stream().allMatch(Optional::isPresent);
                    return new ConfigApi.Losses(
                            LossAdvice.of(findings, next), !heard || findings.stream().anyMatch(one -> !one.complete()));
                });
    }
}
