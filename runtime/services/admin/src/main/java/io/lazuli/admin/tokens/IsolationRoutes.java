package io.lazuli.admin.tokens;

import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.access.IsolationApi;
import io.lazuli.kernel.Clock;
import io.lazuli.service.identity.IdentityGrants;
import io.lazuli.service.projects.Projects;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the gaps between teams while they matter: one person's cloud has nobody to keep apart. */
public record IsolationRoutes(
        Supplier<IsolationApi.Findings> gaps, AccessStore tokens, IdentityGrants directory, Projects projects, Clock clock) {

    private static final IsolationApi.Findings NONE = new IsolationApi.Findings(List.of());
    private static final Logger LOG = LoggerFactory.getLogger(IsolationRoutes.class);

    public void addTo(Routes routes) {
        routes.serve(IsolationApi.GAPS,
                (request, call) -> call.caller().mayInCloud(Permission.READ) ? find() : CompletableFuture.completedStage(NONE));
    }

    /** Adds the gaps to the warnings of a new token or grant. That is stored, so a failed read must not fail its answer. */
    CompletionStage<List<String>> addedTo(List<String> warnings) {
        return find().exceptionally(failure -> {
            LOG.debug("it is not known whether the cloud is shared", failure);
            return gaps.get();
        }).thenApply(found -> Stream.concat(warnings.stream(), found.warnings().stream()).toList());
    }

    private CompletionStage<IsolationApi.Findings> find() {
        IsolationApi.Findings found = gaps.get();
        return found.equals(NONE) ? CompletableFuture.completedStage(NONE)
                : isShared().thenApply(shared -> shared ? found : NONE);
    }

    private CompletionStage<Boolean> isShared() {
        return projects.list().thenCombine(tokens.read(), (all, table) -> all.size() > 1 || hasLimitedToken(table))
                .thenCompose(shared -> shared ? CompletableFuture.completedStage(true) : directory.hasOthersThanOwners());
    }

    private boolean hasLimitedToken(AccessTable table) {
        return table.tokens().stream().filter(token -> !token.hasEndedAt(clock.epochMillis()))
                .anyMatch(token -> table.grants().stream().map(Grant::shown).noneMatch(
                        grant -> grant.principal().equals(token.principal()) && ownsCloud(grant.role(), grant.scope())));
    }

    private static boolean ownsCloud(String role, String scope) {
        return role.equals(Role.OWNER.word()) && scope.equals(Resource.CLOUD.toString());
    }
}
