package io.lazuli.meter.budget;

import io.lazuli.meter.MeterException;
import io.lazuli.meter.bill.Scope;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * All budgets by name, with their notifications and the deployments that they have stopped.
 *
 * @param stopped by name, the deployments as they were before they were stopped
 */
record BudgetCatalog(Map<String, Entry> budgets, Map<String, Deployments.Scale> stopped) {
    private static final int MAX_BUDGETS = 200;
    private static final int MAX_BUDGETS_OF_PROJECT = 20;

    /**
     * A budget with its state in one month.
     *
     * @param notifiedPercent the highest that the webhook has confirmed
     * @param resumed whether it stops nothing any more in that month
     */
    record Entry(Budget budget, String month, int notifiedPercent, boolean resumed) {

        Entry in(String otherMonth) {
            return otherMonth.equals(month) ? this : new Entry(budget, otherMonth, 0, false);
        }
    }

    static BudgetCatalog empty() {
        return new BudgetCatalog(Map.of(), Map.of());
    }

    /** A budget that is set again unchanged keeps its state. */
    BudgetCatalog with(String name, Budget budget) {
        if (!name.matches("[a-z0-9][a-z0-9-]{0,62}")) {
            throw MeterException.invalid("'" + name + "' is not a budget's name: 1 to 63 of a-z, 0-9 and -");
        }
        int max = budget.project() == null ? MAX_BUDGETS : MAX_BUDGETS_OF_PROJECT;
        if (!budgets.containsKey(name)
                && budgets.values().stream().filter(other -> Objects.equals(other.budget().project(), budget.project()))
                        .count() >= max) {
            throw new MeterException(MeterException.Reason.CONFLICT,
                    (budget.project() == null ? "a cloud" : "a project") + " has at most " + max + " budgets");
        }
        return has(name, budget) ? this : withEntry(name, new Entry(budget, "", 0, false));
    }

    BudgetCatalog without(String name) {
        require(name);
        return withEntry(name, null);
    }

    BudgetCatalog forgetting(Scope gone) {
        Map<String, Entry> rest = new TreeMap<>(budgets);
        rest.values().removeIf(entry -> entry.budget().goesWith(gone));
        return new BudgetCatalog(rest, stopped);
    }

    BudgetCatalog resumed(String name, String month) {
        Entry entry = require(name).in(month);
        return withEntry(name, new Entry(entry.budget(), month, entry.notifiedPercent(), true));
    }

    BudgetCatalog notified(String name, Budget budget, String month, int percent) {
        return has(name, budget)
                ? withEntry(name, new Entry(budget, month, percent, require(name).in(month).resumed())) : this;
    }

    /** Roles that are stopped already keep the count that was noted first. */
    BudgetCatalog stopping(String deployment, Deployments.Scale now) {
        Map<String, Integer> counts = new TreeMap<>(now.counts());
        counts.putAll(now.missingFrom(stopped.getOrDefault(deployment, now)));
        return new BudgetCatalog(budgets, changed(stopped, deployment, new Deployments.Scale(now.createdAtMillis(), counts)));
    }

    BudgetCatalog started(String deployment) {
        return new BudgetCatalog(budgets, changed(stopped, deployment, null));
    }

    private boolean has(String name, Budget budget) {
        return budgets.containsKey(name) && budgets.get(name).budget().equals(budget);
    }

    Entry require(String name) {
        return Optional.ofNullable(budgets.get(name)).orElseThrow(
                () -> new MeterException(MeterException.Reason.NOT_FOUND, "there is no budget named '" + name + "'"));
    }

    private BudgetCatalog withEntry(String name, Entry entry) {
        return new BudgetCatalog(changed(budgets, name, entry), stopped);
    }

    /** A null value removes the key. */
    private static <T> Map<String, T> changed(Map<String, T> map, String key, T value) {
        Map<String, T> copy = new TreeMap<>(map);
        copy.compute(key, (same, former) -> value);
        return copy;
    }
}
