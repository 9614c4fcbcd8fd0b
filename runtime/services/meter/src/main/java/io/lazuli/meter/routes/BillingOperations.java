package io.lazuli.meter.routes;

import io.lazuli.api.ApiException;
import io.lazuli.meter.bill.Billing;
import io.lazuli.meter.budget.Budgets;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Bills and budgets. Their methods block, so they are called through {@link #call}. */
public interface BillingOperations {

    Billing billing();

    Budgets budgets();

    /** Runs the work on a thread that may block. Fails with an {@link ApiException} if too much is under way. */
    <T> CompletionStage<T> call(Supplier<T> work);
}
