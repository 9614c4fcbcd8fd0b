package io.lazuli.meter.budget;

import io.lazuli.meter.JsonDocument;
import io.lazuli.meter.bill.Billing;
import io.lazuli.meter.bill.Charges;
import io.lazuli.meter.bill.Scope;
import io.lazuli.meter.project.Payers;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.usage.Owner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;

/** Shows and changes budgets; {@link BudgetWatch} acts on them. Any thread that may block. */
public final class Budgets {
    private final Billing billing;
    private final JsonDocument<BudgetCatalog> catalog;

    public Budgets(Billing billing, Documents documents) {
        this.billing = billing;
        this.catalog = new JsonDocument<>(documents, "budgets", BudgetCatalog.class, BudgetCatalog::empty);
    }

    public List<BudgetStatus> list() {
        Payers payers = payers();
        return BudgetStatus.of(catalog.read(), charges(payers), payers);
    }

    /** Of the open month. */
    public String currency() {
        return billing.prices().of(billing.openMonth()).firstEntry().getValue().currency().getCurrencyCode();
    }

    /** Replaces the budget of that name by what {@code change} makes of it, or creates it. */
    public void set(String name, Function<Optional<Budget>, Budget> change) {
        catalog.update(all -> all.with(name,
                change.apply(Optional.ofNullable(all.budgets().get(name)).map(BudgetCatalog.Entry::budget))));
    }

    public Optional<Budget> find(String name) {
        return Optional.ofNullable(catalog.read().budgets().get(name)).map(BudgetCatalog.Entry::budget);
    }

    public boolean hasWebhook(String name, String webhook) {
        BudgetCatalog.Entry entry = catalog.read().budgets().get(name);
        return entry != null && entry.budget().webhook().equals(webhook);
    }

    /** Whether other tags would take a holding into or out of a budget of the cloud. */
    public BiPredicate<Map<String, String>, Map<String, String>> crossesBudgetOfCloud() {
        List<Scope> scopes = catalog.read().budgets().values().stream().map(BudgetCatalog.Entry::budget)
                .filter(budget -> budget.project() == null).map(Budget::scope).toList();
        return (before, after) -> scopes.stream().anyMatch(scope -> scope.covers("", "", before) != scope.covers("", "", after));
    }

    public void remove(String name) {
        remove(name, budget -> { });
    }

    /** @param check may refuse by an exception */
    public void remove(String name, Consumer<Budget> check) {
        catalog.update(all -> {
            check.accept(all.require(name).budget());
            return all.without(name);
        });
    }

    /** Removes the budgets that go with a project, or with what leaves its project. It writes nothing if there are none. */
    public void forget(Scope gone) {
        BudgetCatalog present = catalog.read();
        if (!present.forgetting(gone).equals(present)) {
            catalog.update(all -> all.forgetting(gone));
        }
    }

    /** The budget stops nothing until the next month, or until it is changed. */
    public void resume(String name) {
        resume(name, budget -> { });
    }

    /** @param check may refuse by an exception */
    public void resume(String name, Consumer<Budget> check) {
        catalog.update(all -> {
            check.accept(all.require(name).budget());
            return all.resumed(name, billing.openMonth().toString());
        });
    }

    JsonDocument<BudgetCatalog> catalog() {
        return catalog;
    }

    /** The stopped deployments that no budget would stop, whatever is spent. Reads no usage. */
    List<String> released(BudgetCatalog all) {
        String month = billing.openMonth().toString();
        Map<String, Map<String, String>> tags = billing.tags();
        Payers payers = billing.payers().noted();
        return all.stopped().keySet().stream().filter(name -> {
            String holding = payers.holdingOf(Owner.deployment(name).toString());
            return all.budgets().values().stream().noneMatch(entry -> entry.budget().stop() && !entry.in(month).resumed()
                    && entry.budget().audience(payers)
                            .covers(entry.budget().scope(), holding, tags.getOrDefault(holding, Map.of())));
        }).toList();
    }

    Payers payers() {
        return billing.payers().current();
    }

    Charges charges(Payers payers) {
        return billing.charges(billing.openMonth(), payers);
    }
}
