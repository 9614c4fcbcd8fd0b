package io.lazuli.meter.budget;

import io.lazuli.meter.bill.Bill;
import io.lazuli.meter.bill.Charges;
import io.lazuli.meter.bill.Grouping;
import io.lazuli.meter.bill.Scope;
import io.lazuli.meter.project.Payers;
import io.lazuli.service.usage.Owner;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * A budget in the open month. The names are the body of a webhook.
 *
 * @param reachedPercent the highest of {@code warnAt} that is reached, or 0
 * @param stopping whether it keeps its deployments stopped now
 * @param text the warning for people; empty if there is none. It does not change with every cent
 * @param project null for a budget of the cloud
 */
public record BudgetStatus(
        String name, Scope scope, String month, BigDecimal amount, String currency, BigDecimal spent, BigDecimal forecast,
        List<Integer> warnAt, int reachedPercent, String webhookHost, boolean stop, boolean stopping, boolean resumed,
        String text, String project) {

    static List<BudgetStatus> of(BudgetCatalog catalog, Charges charges, Payers payers) {
        return catalog.budgets().entrySet().stream()
                .map(named -> of(named.getKey(), named.getValue().in(charges.month()), charges, payers)).toList();
    }

    private static BudgetStatus of(String name, BudgetCatalog.Entry entry, Charges charges, Payers payers) {
        Budget budget = entry.budget();
        Bill bill = charges.bill(budget.audience(payers), budget.scope(), new Grouping("", false));
        String project = budget.project() == null ? null : payers.nameOf(budget.project());
        int reached = budget.reachedBy(bill);
        boolean stopping = budget.stop() && reached >= Budget.FULL_PERCENT && !entry.resumed();
        String text = "";
        if (!bill.currency().equals(budget.currency())) {
            text = "budget '" + name + "' has no effect: it is in " + budget.currency() + ", the prices are in " + bill.currency()
                    + "; set it again";
        } else if (reached > 0) {
            text = "budget '" + name + "' has reached " + reached + "% of " + budget.amount().toPlainString() + " "
                    + budget.currency() + " in " + bill.month() + (stopping ? consequence(name, budget.scope(), project) : "");
        }
        return new BudgetStatus(name, budget.scope(), bill.month(), budget.amount(), budget.currency(), bill.total(),
                bill.forecast(), budget.warnAt(), reached, budget.webhookHost(), budget.stop(), stopping, entry.resumed(), text,
                project);
    }

    private static String consequence(String name, Scope scope, String project) {
        String ofProject = scope.project().or(() -> Optional.ofNullable(project)).map(" of project "::concat).orElse("");
        boolean all = scope.equals(Scope.ALL) || scope.project().isPresent();
        String whom = scope.owner().map(Owner::toString)
                .orElse((all ? "all deployments" : "the deployments with " + scope.text()) + ofProject);
        return " and keeps " + whom + " stopped; raise it, or run 'lazuli budget resume " + name + "'";
    }
}
