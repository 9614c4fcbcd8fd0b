package io.lazuli.fabric.account;

import io.lazuli.api.ApiException;
import io.lazuli.api.Attempt;
import io.lazuli.api.Resource;
import io.lazuli.fabric.account.AccountReply.Changed;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.ProjectData;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The projects of accounts, and the rules by which an account comes to a project and leaves it. Configured accounts belong to
 * the default project. Any thread. Stages fail with a {@link FabricException} or an {@link ApiException}.
 *
 * @param projects lists them; it is not asked on behalf of the default project
 */
public record AccountOwners(AccountService accounts, Set<String> configured, FormatLevel level,
        Supplier<CompletionStage<List<Project>>> projects, Supplier<List<ProjectData>> projectData) {

    private static final Logger LOG = LoggerFactory.getLogger(AccountOwners.class);

    /** An account that is being deleted still has its project. */
    public CompletionStage<Optional<String>> of(String account) {
        return configured.contains(account) ? CompletableFuture.completedStage(Optional.of(Resource.DEFAULT_PROJECT))
                : unlessNotFound(accounts.get(account).thenApply(Account::project));
    }

    /** The project of each account. */
    public CompletionStage<Map<String, String>> all() {
        return collect("", new HashMap<>());
    }

    private CompletionStage<Map<String, String>> collect(String from, Map<String, String> found) {
        return accounts.list(from, AccountKeeper.MAX_PAGE).thenCompose(page -> {
            page.accounts().forEach(account -> found.put(account.name(), account.project()));
            configured.forEach(name -> found.put(name, Resource.DEFAULT_PROJECT));
            return page.next().map(next -> collect(next, found)).orElseGet(() -> CompletableFuture.completedStage(found));
        });
    }

    /** Makes a project's own account, unless the project has it already. The project need not exist yet. */
    public CompletionStage<Void> create(String account, String project) {
        return requireLevel().thenCompose(reached -> unlessNotFound(accounts.in(project).get(account)))
                .thenCompose(found -> found.filter(own -> own.phase() == Account.Phase.ACTIVE).isPresent()
                        ? CompletableFuture.completedStage(null)
                        // All who make the own account of this project want the same.
                        : accounts.in(project).create(account, new Attempt(project.hashCode(), 1))
                                .thenCompose(made -> arrived(made, false)).thenAccept(made -> { }));
    }

    /** Makes a further account of a project. */
    public CompletionStage<Changed> add(String account, String project) {
        return add(account, project, Optional.empty());
    }

    public CompletionStage<Changed> add(String account, String project, Optional<Attempt> attempt) {
        AccountService own = accounts.in(project);
        return requireOpen(project).thenCompose(open -> requireNotReserved(account, project))
                .thenCompose(free -> attempt.map(known -> own.create(account, known)).orElseGet(() -> own.create(account)))
                .thenCompose(made -> keptIfOpen(made, () -> own.delete(account))).thenCompose(made -> arrived(made, false));
    }

    /**
     * A removal closes its project, and then looks at what that owns. This looks at the project after the change. So one of the
     * two sees the other.
     */
    private CompletionStage<Changed> keptIfOpen(Changed change, Supplier<CompletionStage<?>> undo) {
        return requireOpen(change.account().project()).thenApply(open -> change).exceptionallyCompose(failure ->
                Failures.cause(failure) instanceof ApiException
                        ? undo.get().thenCompose(undone -> CompletableFuture.failedStage(failure))
                        : CompletableFuture.failedStage(failure));
    }

    /** After a restore of parts a project may lack its own account. */
    private CompletionStage<Void> requireNotReserved(String account, String project) {
        return projects.get().thenAccept(all -> {
            if (all.stream().anyMatch(other -> other.account().equals(account)
                    && !other.name().equals(project) && !other.name().equals(Resource.DEFAULT_PROJECT))) {
                throw new FabricException(
                        FabricErrorCode.ACCOUNT_ALREADY_EXISTS, "an account named '" + account + "' exists already");
            }
        });
    }

    /** Deletes a project's own account, unless it is gone or another project's. */
    public CompletionStage<Void> deleteWithProject(String account, String project) {
        return unlessNotFound(accounts.in(project).delete(account)).thenAccept(deleted -> { });
    }

    /** An older node would go on accepting the keys, so this waits for the format level. */
    public CompletionStage<Changed> switchKeys(String account, boolean off, Optional<String> admittedIn) {
        return level.hasReached(FormatLevel.IDENTITIES) ? admittedIn.map(accounts::in).orElse(accounts).switchKeys(account, off)
                : CompletableFuture.failedStage(ApiException.nodesTooOld("accounts without keys", FormatLevel.IDENTITIES));
    }

    /** Grants that name the account go first, so that a crash leaves none in the new project. */
    public CompletionStage<Changed> move(String account, String to, Optional<String> admittedIn) {
        if (configured.contains(account)) {
            return CompletableFuture.failedStage(new FabricException(FabricErrorCode.ACCOUNT_CONFIGURED,
                    "account '" + account + "' is in the nodes' configuration, so it stays in the project default"));
        }
        return requireLevel().thenCompose(reached -> requireOpen(to))
                .thenCompose(target -> admittedIn.map(accounts::in).orElse(accounts).get(account))
                .thenCompose(found -> found.project().equals(to) ? CompletableFuture.completedStage(new Changed(found, Set.of()))
                        : requireNoOwnAccount(found, "moved").thenCompose(free -> forget(account))
                                .thenCompose(forgotten -> accounts.in(found.project()).move(account, to))
                                .thenCompose(moved -> keptIfOpen(moved, () -> accounts.in(to).move(account, found.project())))
                                .thenCompose(moved -> arrived(moved, true)));
    }

    /** Tells the other services that an account has come to its project. It returns the change, and never fails. */
    private CompletionStage<Changed> arrived(Changed change, boolean moved) {
        String account = change.account().name();
        return tellAll(data -> data.arrived(Resource.account(account), moved)).handle((told, failure) -> {
            if (failure != null) {
                LOG.warn("not all services know that account {} is in project {}", account, change.account().project(), failure);
            }
            return change;
        });
    }

    public CompletionStage<Boolean> hasProject(String name) {
        return name.equals(Resource.DEFAULT_PROJECT) ? CompletableFuture.completedStage(true)
                : projects.get().thenApply(all -> all.stream().anyMatch(project -> project.name().equals(name)));
    }

    private CompletionStage<Void> requireOpen(String name) {
        return name.equals(Resource.DEFAULT_PROJECT) ? CompletableFuture.completedStage(null)
                : requireLevel().thenCompose(reached -> project(name)).thenAccept(found -> {
                    if (found.closing()) {
                        throw new ApiException(409, "ProjectBeingRemoved", "somebody is removing project '" + name + "'");
                    }
                });
    }

    /** Fails if there is no such project. */
    public CompletionStage<Project> project(String name) {
        return projects.get().thenApply(all -> all.stream().filter(project -> project.name().equals(name)).findFirst()
                .orElseThrow(() -> Resource.project(name).notFound()));
    }

    /**
     * Fails if the roles of its project get this account.
     *
     * @param verb what cannot be done then, such as {@code deleted}
     */
    public CompletionStage<Void> requireNoOwnAccount(Account account, String verb) {
        if (account.project().equals(Resource.DEFAULT_PROJECT)) {
            return CompletableFuture.completedStage(null);
        }
        return projects.get().thenAccept(all -> {
            if (all.stream().anyMatch(one -> one.name().equals(account.project()) && one.account().equals(account.name()))) {
                throw new ApiException(409, "AccountOfProject", "account '" + account.name() + "' cannot be " + verb
                        + ": the roles of project '" + account.project() + "' get it, and it goes with that project");
            }
        });
    }

    /** Has the other services delete what names the account. */
    public CompletionStage<Void> forget(String account) {
        return tellAll(data -> data.forget(Resource.account(account)));
    }

    private CompletionStage<Void> tellAll(Function<ProjectData, CompletionStage<?>> news) {
        CompletionStage<Void> done = CompletableFuture.completedStage(null);
        if (level.hasReached(FormatLevel.TEAMS)) {
            for (ProjectData data : projectData.get()) {
                done = done.thenCompose(before -> news.apply(data).thenAccept(told -> { }));
            }
        }
        return done;
    }

    private CompletionStage<Void> requireLevel() {
        return level.hasReached(FormatLevel.TEAMS) ? CompletableFuture.completedStage(null)
                : CompletableFuture.failedStage(ApiException.nodesTooOld("projects", FormatLevel.TEAMS));
    }

    private static <T> CompletionStage<Optional<T>> unlessNotFound(CompletionStage<T> call) {
        return call.thenApply(Optional::of).exceptionallyCompose(failure ->
                Failures.cause(failure) instanceof FabricException refused && refused.code() == FabricErrorCode.ACCOUNT_NOT_FOUND
                        ? CompletableFuture.completedStage(Optional.empty()) : CompletableFuture.failedStage(failure));
    }
}
