package io.lazuli.meter.budget;

import io.lazuli.meter.JsonDocument;
import io.lazuli.meter.bill.Billing;
import io.lazuli.meter.bill.Charges;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.usage.Owner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Shows and changes budgets; {@link BudgetWatch} acts on them. Any thread that may block. */
public final class Budgets {
    private final Billing billing;
    private final JsonDocument<BudgetBook> book;

    public Budgets(Billing billing, Documents documents) {
        this.billing = billing;
        this.book = new JsonDocument<>(documents, "budgets", BudgetBook.class, BudgetBook::empty);
    }

    public List<BudgetStatus> list() {
        return BudgetStatus.of(book.read(), charges());
    }

    /** Of the open month. */
    public String currency() {
        return billing.prices().of(billing.openMonth()).firstEntry().getValue().currency().getCurrencyCode();
    }

    /** Replaces the budget of that name by what {@code change} makes of it, or creates it. */
    public void set(String name, Function<Optional<Budget>, Budget> change) {
        book.update(all -> all.with(name,
                change.apply(Optional.ofNullable(all.budgets().get(name)).map(BudgetBook.Entry::budget))));
    }

    public boolean hasWebhook(String name, String webhook) {
        BudgetBook.Entry entry = book.read().budgets().get(name);
        return entry != null && entry.budget().webhook().equals(webhook);
    }

    public void remove(String name) {
        book.update(all -> all.without(name));
    }

    /** The budget stops nothing until the next month, or until it is changed. */
    public void resume(String name) {
        book.update(all -> all.resumed(name, billing.openMonth().toString()));
    }

    JsonDocument<BudgetBook> book() {
        return book;
    }

    /** The stopped deployments that no budget would stop, whatever is spent. Reads no usage. */
    List<String> released(BudgetBook all) {
        String month = billing.openMonth().toString();
        Map<String, Map<String, String>> tags = billing.tags();
        return all.stopped().keySet().stream().filter(name -> {
            String owner = Owner.deployment(name).toString();
            return all.budgets().values().stream().noneMatch(entry -> entry.budget().stop() && !entry.in(month).resumed()
                    && entry.budget().scope().covers(owner, tags.getOrDefault(owner, Map.of())));
        }).toList();
    }

    Charges charges() {
        return billing.charges(billing.openMonth());
    }
}
