package io.lazuli.meter.service;

import io.lazuli.api.ApiException;
import io.lazuli.meter.MeterException;
import io.lazuli.meter.bill.Billing;
import io.lazuli.meter.budget.Budgets;
import io.lazuli.meter.routes.BillingOperations;
import io.lazuli.service.documents.DocumentException;
import io.lazuli.storage.store.StoreUnavailableException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Bills and budgets for the management API, on threads that may block. */
final class BillingCalls implements BillingOperations {

    /** Each may hold a month of usage in memory. */
    private static final int MAX_CALLS = 8;

    private final Billing billing;
    private final Budgets budgets;
    private final Semaphore calls = new Semaphore(MAX_CALLS);

    BillingCalls(Billing billing, Budgets budgets) {
        this.billing = billing;
        this.budgets = budgets;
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
}
