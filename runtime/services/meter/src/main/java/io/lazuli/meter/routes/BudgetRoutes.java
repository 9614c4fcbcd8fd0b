package io.lazuli.meter.routes;

import io.lazuli.api.Call;
import io.lazuli.api.RequestReader;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.meter.BudgetApi;
import io.lazuli.meter.Inputs;
import io.lazuli.meter.MeterException;
import io.lazuli.meter.bill.Scope;
import io.lazuli.meter.budget.Budget;
import io.lazuli.meter.budget.BudgetStatus;
import io.lazuli.meter.project.Payer;
import io.lazuli.meter.project.Payers;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Budgets. Requests are read on the event loop, and answered from another thread.
 *
 * @param webhookCheck refuses a new webhook by an exception; it may block
 * @param knowsProjects whether all nodes do
 */
public record BudgetRoutes(
        BillingOperations operations, KnownOwners owners, Consumer<String> webhookCheck, BooleanSupplier knowsProjects) {

    private static final List<Integer> DEFAULT_WARN_AT = List.of(80);

    public BudgetRoutes(BillingOperations operations, KnownOwners owners, Consumer<String> webhookCheck) {
        this(operations, owners, webhookCheck, () -> true);
    }

    public void addTo(Routes routes) {
        MeterErrors.addTo(routes);
        routes.serve(BudgetApi.LIST, (request, call) -> {
            BillingRights rights = BillingRights.of(call);
            return operations.call(() -> list(rights));
        });
        routes.serve(BudgetApi.SET, (request, call) -> set(request.name(), request.change(), call));
        routes.serve(BudgetApi.REMOVE, (request, call) -> confirm(request.name(), call, operations.budgets()::remove));
        routes.serve(BudgetApi.RESUME, (request, call) -> confirm(request.name(), call, operations.budgets()::resume));
    }

    /** What the body leaves out stays as it is. */
    private CompletionStage<BudgetApi.Budgets> set(String name, BudgetApi.BudgetChange change, Call call) {
        BillingRights rights = BillingRights.of(call);
        Optional<Scope> scope = Optional.ofNullable(change.scope()).map(Scope::new);
        BigDecimal amount = Inputs.decimal(change.amount());
        Optional<List<Integer>> warnAt =
                Optional.ofNullable(change.warnAt()).map(texts -> texts.stream().map(BudgetRoutes::percentage).toList());
        return operations.call(() -> {
            Payers payers = operations.billing().payers().current();
            String currency = operations.budgets().currency();
            Budget fresh = new Budget(Scope.ALL, amount, currency, DEFAULT_WARN_AT, "", false, false, payerOf(rights, payers));
            Budget seen = operations.budgets().find(name).orElse(fresh);
            tellAudit(call, seen, payers);
            requireChangeable(name, seen, rights, payers);
            scope.ifPresent(wanted -> requireWithin(wanted, seen.project(), payers));
            if (change.webhook() != null && !operations.budgets().hasWebhook(name, change.webhook())) {
                webhookCheck.accept(change.webhook());
            }
            operations.budgets().set(name, present -> {
                Budget former = present.orElse(fresh);
                requireChangeable(name, former, rights, payers);
                boolean stop = Objects.requireNonNullElse(change.stop(), former.stop());
                if (stop) {
                    scope.ifPresent(Scope::requireValueForStop);
                }
                String webhook = Objects.requireNonNullElse(change.webhook(), former.webhook());
                return new Budget(scope.orElse(former.scope()), amount, currency, warnAt.orElse(former.warnAt()), webhook, stop,
                        webhook.equals(former.webhook()) ? former.webhookIsJudged() : !webhook.isEmpty(), former.project());
            });
            return list(rights);
        });
    }

    private static void tellAudit(Call call, Budget budget, Payers payers) {
        String project = budget.project() == null ? "" : payers.nameOf(budget.project());
        call.actsOn(project.isEmpty() ? Resource.CLOUD : Resource.project(project), project);
    }

    /** That of a new budget; null for the cloud. */
    private Payer payerOf(BillingRights rights, Payers payers) {
        rights.project().ifPresent(project -> requireUpgrade());
        return rights.project().map(project -> payers.named(project).orElseThrow(() -> rights.ownsCloud()
                ? Resource.project(project).notFound()
                : BillingRights.forbidden("only an owner of project '" + project + "' sets its budgets"))).orElse(null);
    }

    private static void requireChangeable(String name, Budget budget, BillingRights rights, Payers payers) {
        rights.requireOwnerOf(name, budget, payers);
        String home = budget.project() == null ? "" : payers.nameOf(budget.project());
        if (!rights.project().orElse(home).equals(home)) {
            throw new MeterException(MeterException.Reason.CONFLICT, "the budget '" + name + "' belongs to "
                    + (home.isEmpty() ? "the cloud" : "project '" + home + "'") + ", not to the project of this request");
        }
    }

    /** @param project null for the cloud */
    private void requireWithin(Scope scope, Payer project, Payers payers) {
        Optional<Payer> ofScope = scope.owner().map(owner -> Payer.of(payers.holdingOf(owner.toString())))
                .or(() -> scope.project().flatMap(payers::named));
        if (project != null && (scope.owner().isPresent() || scope.project().isPresent())
                && !ofScope.equals(Optional.of(project))) {
            throw new MeterException(MeterException.Reason.NOT_FOUND,
                    "project '" + project.project() + "' has no " + scope.text());
        }
        scope.project().ifPresent(name -> {
            requireUpgrade();
            if (ofScope.isEmpty()) {
                throw Resource.project(name).notFound();
            }
        });
        scope.owner().ifPresent(owner -> owners.require(owner, operations.billing(), payers));
    }

    private void requireUpgrade() {
        if (!knowsProjects.getAsBoolean()) {
            throw new MeterException(MeterException.Reason.CONFLICT,
                    "not all nodes know budgets of projects; finish the upgrade first");
        }
    }

    private static int percentage(String text) {
        return (int) RequestReader.number("percentage", text.replaceAll("[% ]", ""), 0, Integer.MAX_VALUE);
    }

    /** Reads no usage, which needs every group of the store. */
    private CompletionStage<BudgetApi.BudgetName> confirm(String name, Call call, BiConsumer<String, Consumer<Budget>> change) {
        BillingRights rights = BillingRights.of(call);
        return operations.call(() -> {
            Payers payers = operations.billing().payers().noted();
            change.accept(name, budget -> {
                tellAudit(call, budget, payers);
                // The list of a project shows budgets of the cloud too.
                requireChangeable(name, budget,
                        budget.project() == null ? new BillingRights(rights.caller(), Optional.empty()) : rights, payers);
            });
            return new BudgetApi.BudgetName(name);
        });
    }

    private BudgetApi.Budgets list(BillingRights rights) {
        return new BudgetApi.Budgets(
                operations.budgets().list().stream().filter(rights::sees).map(BudgetRoutes::budget).toList());
    }

    private static BudgetApi.Budget budget(BudgetStatus status) {
        return new BudgetApi.Budget(
                status.name(), status.scope().text(), status.month(), status.amount(), status.currency(), status.spent(),
                status.forecast(), status.warnAt(), status.reachedPercent(), status.webhookHost(), status.stop(),
                status.stopping(), status.resumed(), status.text(), status.project());
    }
}
