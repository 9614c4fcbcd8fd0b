package io.lazuli.workflow;

import io.lazuli.host.WorkflowAccess;
import io.lazuli.kernel.Blocking;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.security.SigningKey;
import io.lazuli.service.Hooks;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.storage.workflow.AccessToken;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.Right;
import io.lazuli.storage.workflow.directory.HubDirectory;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The hub of each deployment: its name, the way of SDKs to it, and its end. It belongs to the cloud's own account. Another
 * configured account may have been that one before, so a removal looks in all of them.
 */
record DeploymentHubs(HubDirectory directory, ConfiguredAccounts accounts)
        implements WorkflowAccess.Source, Hooks.DeploymentData {

    private static final Set<Right> RIGHTS = Set.of(Right.READ, Right.WRITE, Right.WORK);

    HubName nameOf(String deployment) {
        return HubName.ofDeployment(accounts.home().account(), deployment);
    }

    /** The token is signed with the key that is in the roles' connection string for storage, so the two end together. */
    @Override
    public WorkflowAccess of(String deployment, String endpoint) {
        HubName hub = nameOf(deployment);
        return new WorkflowAccess("Endpoint=" + endpoint + ";TaskHub=" + hub.name() + ";Authentication=None",
                new AccessToken(hub.account(), hub.name(), RIGHTS, 0).signedWith(SigningKey.ofBase64(accounts.home().key())));
    }

    @Override
    public CompletionStage<Boolean> existsFor(String deployment) {
        return inAnyAccount(deployment, hub -> directory.find(hub).thenApply(Optional::isPresent));
    }

    /** A backup takes only the hub in the cloud's own account for the deployment's. */
    @Override
    public boolean existsIn(FrozenRows rows, String deployment) {
        return Blocking.await(new HubDirectory(rows.store(), Runnable::run).find(nameOf(deployment))).isPresent();
    }

    @Override
    public CompletionStage<?> delete(String deployment, Supplier<CompletionStage<?>> fence) {
        // Without an entry, an attempt that was cut off may have left rows.
        return inAnyAccount(deployment, hub -> directory.find(hub).thenCompose(found -> found.isEmpty()
                ? directory.finishDeletions(hub.account()).thenApply(done -> false)
                : fence.get().thenCompose(held -> directory.delete(hub, entry -> entry.getNumber() == found.get().getNumber()))));
    }

    /** Makes the call for one account after the other, whatever the earlier ones have answered. */
    private CompletionStage<Boolean> inAnyAccount(String deployment, Function<HubName, CompletionStage<Boolean>> call) {
        return directory.accounts().thenCompose(withHubs -> {
            CompletionStage<Boolean> any = CompletableFuture.completedStage(false);
            for (String account : withHubs.stream().filter(accounts.names()::contains).toList()) {
                any = any.thenCompose(
                        before -> call.apply(HubName.ofDeployment(account, deployment)).thenApply(here -> before || here));
            }
            return any;
        });
    }
}
