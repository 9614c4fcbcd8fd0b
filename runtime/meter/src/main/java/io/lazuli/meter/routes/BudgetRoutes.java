package io.lazuli.meter.routes;

import io.lazuli.api.RequestReader;
import io.lazuli.api.Routes;
import io.lazuli.api.meter.BudgetApi;
import io.lazuli.meter.Inputs;
import io.lazuli.meter.bill.Scope;
import io.lazuli.meter.budget.Budget;
import io.lazuli.meter.budget.BudgetStatus;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Budgets. Requests are read on the event loop, and answered from another thread.
 *
 * @param webhookCheck refuses a new webhook by an exception; it may block
 */
public record BudgetRoutes(BillingOperations operations, KnownOwners owners, Consumer<String> webhookCheck) {

    private static final List<Integer> DEFAULT_WARN_AT = List.of(80);

    public void addTo(Routes routes) {
        MeterErrors.addTo(routes);
        routes.serve(BudgetApi.LIST, request -> operations.call(this::list));
        routes.serve(BudgetApi.SET, request -> set(request.name(), request.change()));
        routes.serve(BudgetApi.REMOVE, request -> confirm(request.name(), operations.budgets()::remove));
        routes.serve(BudgetApi.RESUME, request -> confirm(request.name(), operations.budgets()::resume));
    }

    /** What the body leaves out stays as it is. */
    private CompletionStage<BudgetApi.Budgets> set(String name, BudgetApi.BudgetChange change) {
        Optional<Scope> scope = Optional.ofNullable(change.scope()).map(Scope::new);
        BigDecimal amount = Inputs.decimal(change.amount());
        Optional<List<Integer>> warnAt =
                Optional.ofNullable(change.warnAt()).map(texts -> texts.stream().map(BudgetRoutes::percentage).toList());
        return operations.call(() -> {
            scope.flatMap(Scope::owner).ifPresent(owner -> owners.require(owner, operations.billing()));
            if (change.webhook() != null && !operations.budgets().hasWebhook(name, change.webhook())) {
                webhookCheck.accept(change.webhook());
            }
            String currency = operations.budgets().currency();
            operations.budgets().set(name, present -> {
                Budget former = present.orElse(new Budget(Scope.ALL, amount, currency, DEFAULT_WARN_AT, "", false));
                boolean stop = Objects.requireNonNullElse(change.stop(), former.stop());
                if (stop) {
                    scope.ifPresent(Scope::requireValueForStop);
                }
                String webhook = Objects.requireNonNullElse(change.webhook(), former.webhook());
                return new Budget(scope.orElse(former.scope()), amount, currency, warnAt.orElse(former.warnAt()), webhook, stop,
                        webhook.equals(former.webhook()) ? former.webhookIsJudged() : !webhook.isEmpty());
            });
            return list();
        });
    }

    private static int percentage(String text) {
        return (int) RequestReader.number("percentage", text.replaceAll("[% ]", ""), 0, Integer.MAX_VALUE);
    }

    /** Reads no usage, which needs every group of the store. */
    private CompletionStage<BudgetApi.BudgetName> confirm(String name, Consumer<String> change) {
        return operations.call(() -> {
            change.accept(name);
            return new BudgetApi.BudgetName(name);
        });
    }

    private BudgetApi.Budgets list() {
        return new BudgetApi.Budgets(operations.budgets().list().stream().map(BudgetRoutes::budget).toList());
    }

    private static BudgetApi.Budget budget(BudgetStatus status) {
        return new BudgetApi.Budget(
                status.name(), status.scope().text(), status.month(), status.amount(), status.currency(), status.spent(),
                status.forecast(), status.warnAt(), status.reachedPercent(), status.webhookHost(), status.stop(),
                status.stopping(), status.resumed(), status.text());
    }
}
