package io.lazuli.workflow;

import io.lazuli.api.access.IsolationApi;
import io.lazuli.kernel.Blocking;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.security.SigningKey;
import io.lazuli.service.Hooks;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.projects.Departure;
import io.lazuli.service.projects.DeploymentAccounts;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.instance.WorkflowAccess;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.workflow.AccessToken;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.SignedHubName;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.client.LegacyHubs;
import io.lazuli.storage.workflow.directory.HubDirectory;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.proto.EntityCounts;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The hub of each deployment: its name, the way of SDKs to it, and its end. It belongs to the account of the deployment's
 * project. For the default project another configured account may have been that one before, so a removal looks in all of them.
 *
 * @param signsNames whether the connection strings for the hubs of an account have a {@link SignedHubName} now
 */
record DeploymentHubs(
        Hubs hubs, ConfiguredAccounts accounts, Supplier<DeploymentAccounts> ofProjects, Predicate<String> signsNames)
        implements WorkflowAccess.Source, Hooks.DeploymentData, Departure {

    private static final int MAX_FINDINGS = 30;

    HubName nameOf(InstanceSpec instance) {
        return nameOf(Optional.of(instance.tenancy().account()).filter(own -> !own.isEmpty()), instance.key().deployment());
    }

    private HubName nameOf(Optional<String> ownAccount, String deployment) {
        return HubName.ofDeployment(ownAccount.orElse(accounts.home().account()), deployment);
    }

    /** Name and token are signed with the key in the roles' connection string for storage, so all end together. */
    @Override
    public WorkflowAccess of(InstanceSpec spec, StorageAccess storage, String endpoint) {
        HubName hub = HubName.ofDeployment(storage.account(), spec.key().deployment());
        String start = "Endpoint=" + endpoint + ";TaskHub=";
        if (!storage.hasKey()) {
            return new WorkflowAccess(start + hub.name() + ";Authentication=ManagedIdentity", "");
        }
        SigningKey key = SigningKey.ofBase64(storage.accountKey());
        String name = signsNames.test(hub.account()) ? SignedHubName.of(hub, key).text() : hub.name();
        return new WorkflowAccess(start + name + ";Authentication=None",
                new AccessToken(hub.account(), hub.name(), SignedHubName.RIGHTS, 0).signedWith(key));
    }

    /** A hub without workflows and durable entities is deleted. Instances would make it again, or fill it meanwhile. */
    @Override
    public CompletionStage<Optional<String>> prepare(String deployment, boolean running) {
        return ofProjects.get().of(deployment).thenApply(account -> nameOf(account, deployment))
                .thenCompose(hub -> hubs.directory().find(hub).thenCompose(found -> found.isEmpty()
                        ? CompletableFuture.completedStage(Optional.empty())
                        : leave(hub, deployment, HubLocation.of(hub.account(), found.get()), running)));
    }

    private CompletionStage<Optional<String>> leave(HubName hub, String deployment, HubLocation location, boolean running) {
        String has = "'" + deployment + "' has a hub in account '" + hub.account() + "', which cannot move with it; ";
        return hubs.readHeader(location).thenCompose(header -> hasEntities(location, header).thenCompose(entities -> {
            if (header.getCountsMap().values().stream().anyMatch(count -> count > 0)) {
                return CompletableFuture.completedStage(Optional.of(has + "let its workflows end and purge them first"));
            }
            if (entities) {
                return CompletableFuture.completedStage(Optional.of(has + "it has durable entities or signals to them. If none "
                        + "of it is needed, stop the deployment and run 'lazuli workflow hub delete --deployment " + deployment
                        + "'"));
            }
            return running ? CompletableFuture.completedStage(Optional.of(has + "it is empty, so 'lazuli stop " + deployment
                    + "' is enough")) : hubs.delete(hub).thenApply(deleted -> Optional.empty());
        }));
    }

    /** No count has the scheduled signals, which are mail. Mail that is delivered meanwhile changes the header. */
    private CompletionStage<Boolean> hasEntities(HubLocation location, Header header) {
        EntityCounts counts = header.getEntities();
        boolean counted = counts.getEntities() > 0 || counts.getWaitingOperations() > 0 || counts.getLocked() > 0;
        if (counted || !header.hasEntities()) {
            return CompletableFuture.completedStage(counted);
        }
        return hubs.rows(location).page(RowRange.ascending(HubRows.first(HubRows.LONG_MAIL), HubRows.end(HubRows.MAIL), 1))
                .thenCompose(mail -> hubs.readHeader(location).thenApply(now -> !mail.rows().isEmpty() || !now.equals(header)));
    }

    @Override
    public CompletionStage<Boolean> existsFor(String deployment) {
        return inAnyAccount(deployment, hub -> hubs.directory().find(hub).thenApply(Optional::isPresent));
    }

    /** A backup takes only the hub in the project's account for the deployment's. */
    @Override
    public boolean existsIn(FrozenRows rows, String deployment) {
        return Blocking.await(new HubDirectory(rows.store(), Runnable::run)
                .find(nameOf(ofProjects.get().in(rows, deployment), deployment))).isPresent();
    }

    @Override
    public CompletionStage<?> delete(String deployment, Supplier<CompletionStage<?>> fence) {
        // Without an entry, an attempt that was cut off may have left rows.
        return inAnyAccount(deployment, hub -> hubs.directory().find(hub).thenCompose(found -> found.isEmpty()
                ? hubs.directory().finishDeletions(hub.account()).thenApply(done -> false)
                : fence.get().thenCompose(
                        held -> hubs.directory().delete(hub, entry -> entry.getNumber() == found.get().getNumber()))));
    }

    /** Makes the call for one account after the other, whatever the earlier ones have answered. */
    private CompletionStage<Boolean> inAnyAccount(String deployment, Function<HubName, CompletionStage<Boolean>> call) {
        return hubs.directory().accounts().thenCompose(withHubs -> ofProjects.get().of(deployment).thenCompose(own -> {
            CompletionStage<Boolean> any = CompletableFuture.completedStage(false);
            Set<String> possible = own.map(Set::of).orElseGet(accounts::names);
            for (String account : withHubs) {
                HubName hub = HubName.ofDeployment(account, deployment);
                any = any.thenCompose(before -> (possible.contains(account) ? CompletableFuture.completedStage(true)
                        : isLegacy(hub)).thenCompose(its -> !its ? CompletableFuture.completedStage(before)
                                : call.apply(hub).thenApply(here -> before || here)));
            }
            return any;
        }));
    }

    /** @param hub named after a deployment of another project than that of its account */
    private CompletionStage<Boolean> isLegacy(HubName hub) {
        return !hub.account().equals(ConfiguredAccounts.DEVELOPMENT_ACCOUNT) ? CompletableFuture.completedStage(false)
                : hubs.directory().find(hub).thenApply(entry -> entry.filter(LegacyHubs::mayBeOne).isPresent());
    }

    /**
     * A hub that no project's deployment has left is the account's own. Without this mark, a team that takes that name later
     * would get it. It blocks.
     */
    void markOwnHubs() {
        String home = ConfiguredAccounts.DEVELOPMENT_ACCOUNT;
        Blocking.await(hubs.list(home)).stream().filter(LegacyHubs::mayBeOne)
                .filter(entry -> new HubName(home, entry.getName()).deployment()
                        .filter(deployment -> Blocking.await(ofProjects.get().of(deployment)).isEmpty()).isPresent())
                .forEach(entry -> Blocking.await(hubs.directory().markOfAccountOnly(home, entry)));
    }

    /** For the doctor. It blocks. */
    IsolationApi.Findings legacyHubs() {
        String home = ConfiguredAccounts.DEVELOPMENT_ACCOUNT;
        return new IsolationApi.Findings(Blocking.await(hubs.list(home)).stream().filter(LegacyHubs::mayBeOne)
                .flatMap(entry -> new HubName(home, entry.getName()).deployment().stream())
                .filter(deployment -> Blocking.await(ofProjects.get().of(deployment)).isPresent()).limit(MAX_FINDINGS)
                .map(deployment -> new IsolationApi.Finding(
                        "the programs of " + deployment + " still keep their workflows in " + home + ", outside their project",
                        "whoever may use that account can read and change them",
                        "run 'lazuli restart " + deployment + "' once all nodes are upgraded. When the workflows have ended"
                                + " and no durable entity there is needed, run"
                                + " 'lazuli workflow hub delete " + HubName.ofDeployment(home, deployment).name() + " --account "
                                + home + "'; the programs then use the hub of their project")).toList());
    }
}
