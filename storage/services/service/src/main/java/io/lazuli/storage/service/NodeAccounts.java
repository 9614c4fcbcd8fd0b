package io.lazuli.storage.service;

import io.lazuli.api.Resource;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.fabric.account.AccountKeyCache;
import io.lazuli.fabric.account.AccountOwners;
import io.lazuli.fabric.account.AccountService;
import io.lazuli.fabric.account.AccountSettings;
import io.lazuli.fabric.account.Accounts;
import io.lazuli.fabric.account.ClearKeys;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.meter.routes.KnownOwners;
import io.lazuli.meter.usage.StoredQuotas;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.security.identity.Authenticator;
import io.lazuli.security.identity.Delegations;
import io.lazuli.service.CloudAddresses;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.RowKind;
import io.lazuli.service.RowKind.Lifetime;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.blobs.AccountBlobs;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.Departure;
import io.lazuli.service.projects.DeploymentAccounts;
import io.lazuli.service.projects.ProjectData;
import io.lazuli.service.projects.Projects;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.protocol.analytics.LogContainers;
import io.lazuli.storage.protocol.http.StorageIdentities;
import io.lazuli.storage.service.backup.AccountTransfer;
import io.lazuli.storage.service.manage.AccountBlobSettings;
import io.lazuli.storage.service.manage.AccountOperations;
import io.lazuli.storage.service.manage.CloudAccounts;
import io.lazuli.storage.service.routes.AccountRoutes;
import io.lazuli.storage.service.routes.LinkRoutes;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The storage accounts: those of the configuration, and those that were created. It has the other services purge a deleted one.
 */
public final class NodeAccounts implements Service {

    private static final Duration CLEAR_KEYS_INTERVAL = Duration.ofSeconds(5);

    @Override
    public Descriptor describe() {
        return Descriptor.named("accounts")
                .storing(RowKind.backedUp(PartitionKind.JOURNAL, Accounts.persistenceId(), Lifetime.CLOUD, ItemKind.ACCOUNT))
                .backingUp(ItemKind.ACCOUNT);
    }

    @Override
    public void start(ServiceContext node) {
        ConfiguredAccounts configured = node.require(ConfiguredAccounts.class);
        Partitions.Services services = node.require(Partitions.Services.class);
        Keyring keyring = node.require(Keyring.class);
        Accounts accounts = Accounts.start(node.system(), AccountSettings.of(node.config()), configured.names(),
                account -> node.runAll(Hooks.AccountPurge.class, hook -> hook.purge(account))
                        .thenCompose(purged -> node.require(AccountOwners.class).forget(account)),
                keyring, node.clock(), new SecureRandom());
        node.provide(AccountService.class, accounts.service());
        AccountOwners owners = new AccountOwners(accounts.service(), configured.names(), node.formatLevel(),
                () -> node.require(Projects.class).list(), () -> node.all(ProjectData.class));
        node.provide(AccountOwners.class, owners);
        node.provide(AccountBlobs.class, new CloudBlobs(services.blobs(), owners, new StoredQuotas(node.rows())));
        node.repeat(new Periodic.OnLeader(
                "clear-account-keys", CLEAR_KEYS_INTERVAL, FormatLevel.TEAMS, new ClearKeys(accounts.service(), keyring)::seal));

        AccountTransfer transfer = new AccountTransfer(node.rows(), configured, owners, services,
                rows -> node.all(Hooks.BackupItems.class).stream()
                        .flatMap(items -> items.transfer().accountsWithItems(rows).stream()).toList());
        node.backup(ItemKind.ACCOUNT, transfer);
        node.provide(Hooks.AccountData.class, transfer::anyHoldsData);
        node.provide(Hooks.FrozenAccounts.class, transfer::accounts);

        DeploymentSessions sessions =
                new DeploymentSessions(services.blobs(), configured, () -> node.require(DeploymentAccounts.class));
        node.provide(Hooks.DeploymentData.class, sessions);
        node.provide(Departure.class, sessions);

        LogContainers logs = LogContainers.of(services.blobs(), services.queues(), services.tables());
        node.provide(LogContainers.class, logs);
        long expiryMillis = new SettingsReader(node.config()).millisIn("lazuli.analytics.expiry-interval", 100, 86_400_000);
        node.repeat(new Periodic.OnLeader("log-expiry", Duration.ofMillis(expiryMillis), FormatLevel.ROLE_STATE,
                new LogExpiry(logs, configured.names(), accounts.service(), node.clock())::run));

        if (node.place().hasRole(MemberFacts.EDGE)) {
            AccountKeyCache cache = accounts.newCache();
            node.spawn(accounts.feed(node.place().id(), cache), "account-keys");
            CloudAccounts all = new CloudAccounts(configured, cache, owners, services.blobs()::findImmutable);
            node.provide(AccountKeys.class, all);
            node.provide(AccountOperations.class, all);
            node.provide(KnownOwners.class, new KnownOwners(all::keys, node.require(FabricService.class)::deployment,
                    name -> Blocking.await(node.require(Projects.class).of(Resource.database(name))).isPresent()));
            node.health(storeServes -> CompletableFuture.completedStage(
                    all.areKnown() ? List.of() : List.of("this node does not know the storage accounts yet")));
            node.routes(routes -> {
                new AccountRoutes(all, new AccountBlobSettings(services.blobs(), all, node.formatLevel())).addTo(routes);
                new LinkRoutes(all,
                        () -> new StorageIdentities(node.require(Authenticator.class), node.require(Delegations.class)),
                        node.clock(), CloudAddresses.of(node.config())).addTo(routes);
            });
        }
    }
}
