package io.lazuli.meter.budget;

import io.lazuli.meter.bill.Bill;
import io.lazuli.meter.bill.Charges;
import io.lazuli.meter.bill.Scope;
import io.lazuli.service.usage.Owner;
import java.math.BigDecimal;
import java.util.List;

/**
 * A budget in the open month. The names are the body of a webhook.
 *
 * @param reachedPercent the highest of {@code warnAt} that is reached, or 0
 * @param stopping whether it keeps its deployments stopped now
 * @param text the warning for people; empty if there is none. It does not change with every cent
 */
public record BudgetStatus(
        String name, Scope scope, String month, BigDecimal amount, String currency, BigDecimal spent, BigDecimal forecast,
        List<Integer> warnAt, int reachedPercent, String webhookHost, boolean stop, boolean stopping, boolean resumed,
        String text) {

    static List<BudgetStatus> of(BudgetBook book, Charges charges) {
        return book.budgets().entrySet().stream()
                .map(named -> of(named.getKey(), named.getValue().in(charges.month()), charges)).toList();
    }

    private static BudgetStatus of(String name, BudgetBook.Entry entry, Charges charges) {
        Budget budget = entry.budget();
        Bill bill = charges.bill(budget.scope(), "");
        int reached = budget.reachedBy(bill);
        boolean stopping = budget.stop() && reached >= Budget.FULL_PERCENT && !entry.resumed();
        String text = "";
        if (!bill.currency().equals(budget.currency())) {
            text = "budget '" + name + "' has no effect: it is in " + budget.currency() + ", the prices are in " + bill.currency()
                    + "; set it again";
        } else if (reached > 0) {
            text = "budget '" + name + "' has reached " + reached + "% of " + budget.amount().toPlainString() + " "
                    + budget.currency() + " in " + bill.month() + (stopping ? consequence(name, budget.scope()) : "");
        }
        return new BudgetStatus(name, budget.scope(), bill.month(), budget.amount(), budget.currency(), bill.total(),
                bill.forecast(), budget.warnAt(), reached, budget.webhookHost(), budget.stop(), stopping, entry.resumed(), text);
    }

    private static String consequence(String name, Scope scope) {
        String whom = scope.owner().map(Owner::toString)
                .orElse(scope.equals(Scope.ALL) ? "all deployments" : "the deployments with " + scope.text());
        return " and keeps " + whom + " stopped; raise it, or run 'lazuli budget resume " + name + "'";
    }
}
