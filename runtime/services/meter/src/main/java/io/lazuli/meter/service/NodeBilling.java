package io.lazuli.meter.service;

import io.lazuli.api.backup.ItemKind;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.kernel.DevelopmentMode;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.meter.backup.BillingTransfer;
import io.lazuli.meter.bill.Billing;
import io.lazuli.meter.budget.BudgetWatch;
import io.lazuli.meter.budget.Budgets;
import io.lazuli.meter.budget.WebhookClient;
import io.lazuli.meter.project.OwnershipHistory;
import io.lazuli.meter.project.StoredTenures;
import io.lazuli.meter.routes.BillingRoutes;
import io.lazuli.meter.routes.BudgetRoutes;
import io.lazuli.meter.routes.KnownOwners;
import io.lazuli.meter.usage.HourlyRows;
import io.lazuli.net.client.OutsideClient;
import io.lazuli.net.client.OutsideHosts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.RowKind;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.ProjectData;
import io.lazuli.service.projects.Projects;
import io.lazuli.storage.model.PartitionKind;
import java.time.Duration;
import java.util.stream.Stream;

/** Prices, bills and budgets. Every edge node answers requests. The leader of group 0 closes months and enforces budgets. */
public final class NodeBilling implements Service {

    private static final Duration ARCHIVE_INTERVAL = Duration.ofMinutes(1);
    private static final Duration TENURE_INTERVAL = Duration.ofMinutes(1);

    @Override
    public Descriptor describe() {
        return Descriptor.named("billing").backingUp(ItemKind.BILLING).storing(Stream.concat(
                Stream.of("prices", "tags", "budgets", "charges/")
                        .map(name -> RowKind.documents(name, new RowKind.BackedUp(ItemKind.BILLING))),
                Stream.of(RowKind.backedUp(PartitionKind.MAP, StoredTenures.PARTITION.name(), RowKind.Lifetime.CLOUD,
                        ItemKind.BILLING))).toArray(RowKind[]::new));
    }

    @Override
    public void start(ServiceContext node) {
        HourlyRows usage = new HourlyRows(node.rows());
        OwnershipHistory tenures =
                new OwnershipHistory(new StoredTenures(node.rows()), () -> node.require(Projects.class), usage, node.clock());
        Billing billing = new Billing(usage, node.documents(), tenures, node.clock());
        Budgets budgets = new Budgets(billing, node.documents());
        FabricService fabric = node.require(FabricService.class);
        OutsideHosts hosts = OutsideHosts.of(node.config(), WebhookClient.KEY);
        WebhookClient webhooks = new WebhookClient(
                node.require(OutsideClient.class), DevelopmentMode.isOpen(node.config()) ? OutsideHosts.ANY : hosts);
        BudgetWatch watch = new BudgetWatch(budgets, new FabricDeployments(fabric), webhooks, node.warnings(),
                () -> node.formatLevel().hasReached(FormatLevel.ROLE_STATE) && node.leadsStore(), node.clock());
        long checkMillis = new SettingsReader(node.config()).millisIn("lazuli.billing.check-interval", 100, 3_600_000);
        node.repeat(new Periodic.OnEveryNode("budget-check", Duration.ofMillis(checkMillis), watch::check));
        node.repeat(new Periodic.OnLeader("bill-archive", ARCHIVE_INTERVAL, FormatLevel.ROLE_STATE, billing::archive));
        node.repeat(new Periodic.OnLeader("tenure-check", TENURE_INTERVAL, FormatLevel.TEAMS, tenures::current));
        node.provide(ProjectData.class, new BillingOfProjects(tenures, billing, budgets));
        node.backup(ItemKind.BILLING, new BillingTransfer(node.rows()));
        BillingCalls calls = new BillingCalls(billing, budgets);
        node.routes(routes -> {
            KnownOwners owners = node.require(KnownOwners.class);
            new BillingRoutes(calls, owners, node.formatLevel()::hasReached).addTo(routes);
            new BudgetRoutes(calls, owners, webhooks::requireAllowed, () -> node.formatLevel().hasReached(FormatLevel.TEAMS))
                    .addTo(routes);
        });
    }
}
