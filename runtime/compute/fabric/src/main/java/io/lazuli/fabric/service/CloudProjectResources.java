package io.lazuli.fabric.service;

import io.lazuli.fabric.account.Account;
import io.lazuli.fabric.account.AccountService;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.host.Identities;
import io.lazuli.host.ProjectResources;
import io.lazuli.host.StartFailure;
import io.lazuli.kernel.Failures;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.databases.DatabaseBindings;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.DatabaseAccess;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.SecretRef;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** Reads the keys of projects' accounts, their secrets and the logins of their databases, for the roles of this node. */
final class CloudProjectResources implements ProjectResources {

    /** All instances of a project poll for its key, so the answer is cached for this long. */
    private static final long SHARED_MILLIS = 2_000;

    private final ServiceContext node;
    private final BiFunction<String, String, StorageAccess> accessByAccountAndKey;
    private final Identities identities;
    private final Map<Tenancy, CompletionStage<StorageAccess>> recent = new ConcurrentHashMap<>();

    CloudProjectResources(
            ServiceContext node, Identities identities, BiFunction<String, String, StorageAccess> accessByAccountAndKey) {
        this.node = node;
        this.identities = identities;
        this.accessByAccountAndKey = accessByAccountAndKey;
    }

    @Override
    public CompletionStage<StorageAccess> storage(Tenancy tenancy) {
        return recent.computeIfAbsent(tenancy, asked -> {
            CompletableFuture.delayedExecutor(SHARED_MILLIS, TimeUnit.MILLISECONDS, node.blocking())
                    .execute(() -> recent.remove(asked));
            return read(asked);
        });
    }

    @Override
    public CompletionStage<Optional<String>> secret(String project, SecretRef secret) {
        return node.require(SecretValues.class).value(project, secret.name(), secret.version());
    }

    @Override
    public CompletionStage<Optional<DatabaseAccess>> database(String project, DatabaseRef named) {
        return node.require(DatabaseBindings.class).login(project, named.database(), named.login())
                .thenApply(found -> found.map(login -> new DatabaseAccess(
                        named.database(), login.host(), login.port(), login.user(), login.password(), login.parameters())));
    }

    @Override
    public Identities identities() {
        return identities;
    }

    private CompletionStage<StorageAccess> read(Tenancy tenancy) {
        return node.require(AccountService.class).keys(tenancy.account()).handle((account, failure) -> {
            if (failure != null && !(Failures.cause(failure) instanceof FabricException refused
                    && refused.code() == FabricErrorCode.ACCOUNT_NOT_FOUND)) {
                throw new CompletionException(Failures.cause(failure));
            }
            if (failure != null || account.phase() != Account.Phase.ACTIVE || !account.project().equals(tenancy.project())) {
                throw new StartFailure(StartFailure.Kind.LASTING,
                        "project '" + tenancy.project() + "' has no account '" + tenancy.account() + "'");
            }
            if (account.key1().isSealed()) {
                throw new StartFailure(StartFailure.Kind.LASTING,
                        "key 1 of account '" + account.name() + "' was lost with the master key; roll it");
            }
            return accessByAccountAndKey.apply(account.name(), account.key1().base64());
        });
    }
}
