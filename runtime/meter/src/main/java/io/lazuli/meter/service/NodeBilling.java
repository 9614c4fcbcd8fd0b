package io.lazuli.meter.service;

import com.typesafe.config.Config;
import io.lazuli.api.ApiException;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.meter.HourlyUsage;
import io.lazuli.meter.MeterException;
import io.lazuli.meter.bill.Billing;
import io.lazuli.meter.budget.BudgetWatch;
import io.lazuli.meter.budget.Budgets;
import io.lazuli.meter.routes.BillingOperations;
import io.lazuli.service.documents.DocumentException;
import io.lazuli.service.documents.Documents;
import io.lazuli.storage.service.LogExpiry;
import io.lazuli.storage.store.StoreUnavailableException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Bills and budgets on a node. Every node answers requests. The leader of the store's first group does the periodic work. */
public final class NodeBilling implements BillingOperations, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeBilling.class);
    /** Each may hold a month of usage in memory. */
    private static final int MAX_CALLS = 8;
    private static final long ARCHIVE_INTERVAL_MILLIS = 60_000;

    private final Billing billing;
    private final Budgets budgets;
    private final Clock clock;
    private final BooleanSupplier inCharge;
    private final Semaphore calls = new Semaphore(MAX_CALLS);
    private final List<Thread> loops = new CopyOnWriteArrayList<>();

    public NodeBilling(HourlyUsage usage, Documents documents, FormatLevel level, BooleanSupplier leadsStore, Clock clock) {
        this.billing = new Billing(usage, documents, clock);
        this.budgets = new Budgets(billing, documents);
        this.clock = clock;
        this.inCharge = () -> level.hasReached(FormatLevel.ROLE_STATE) && leadsStore.getAsBoolean();
    }

    public void start(Config config, FabricService fabric, NodeWarnings warnings, LogExpiry logExpiry) {
        SettingsReader settings = new SettingsReader(config).under("lazuli");
        BudgetWatch watch = new BudgetWatch(budgets, new FabricDeployments(fabric), warnings, inCharge, clock);
        repeat("budget-check", settings.millisIn("billing.check-interval", 100, 3_600_000), () -> true, watch::check);
        repeat("bill-archive", ARCHIVE_INTERVAL_MILLIS, inCharge, billing::archive);
        repeat("log-expiry", settings.millisIn("analytics.expiry-interval", 100, 86_400_000), inCharge, logExpiry::run);
    }

    private void repeat(String name, long intervalMillis, BooleanSupplier wanted, Runnable work) {
        loops.add(Thread.ofVirtual().name(name).start(() -> {
            while (true) {
                try {
                    Thread.sleep(intervalMillis);
                    if (wanted.getAsBoolean()) {
                        work.run();
                    }
                } catch (InterruptedException closed) {
                    return;
                } catch (RuntimeException e) {
                    if (!Thread.currentThread().isInterrupted()) {
                        LOG.warn("{} has failed and is tried again: {}", name, e.toString());
                    }
                }
            }
        }));
    }

    @Override
    public Billing billing() {
        return billing;
    }

    @Override
    public Budgets budgets() {
        return budgets;
    }

    @Override
    public <T> CompletionStage<T> call(Supplier<T> work) {
        if (!calls.tryAcquire()) {
            return CompletableFuture.failedFuture(new ApiException(503, "ServerBusy",
                    "this node is already handling " + MAX_CALLS + " billing requests; try again in a moment"));
        }
        return CompletableFuture.supplyAsync(() -> {
            try {
                return work.get();
            } catch (StoreUnavailableException e) {
                throw new ApiException(503, "Unavailable", "the store does not answer: " + e.getMessage());
            } catch (DocumentException e) {
                throw new MeterException(switch (e.reason()) {
                    case TOO_LONG -> MeterException.Reason.INVALID;
                    case NODES_TOO_OLD -> MeterException.Reason.CONFLICT;
                    case CONTENDED -> MeterException.Reason.UNAVAILABLE;
                }, e.getMessage());
            } finally {
                calls.release();
            }
        }, Thread::startVirtualThread);
    }

    @Override
    public void close() {
        loops.forEach(Thread::interrupt);
    }
}
