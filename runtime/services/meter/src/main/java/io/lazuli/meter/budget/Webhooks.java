package io.lazuli.meter.budget;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.meter.JsonDocument;
import io.lazuli.meter.MeterJson;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** Posts each reached percentage to the budget's webhook, at least once. One thread, which may block. */
final class Webhooks {
    /** Retries end with the month. */
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    private record Failure(Budget budget, long atNanos, String warning) {}

    private final JsonDocument<BudgetCatalog> document;
    private final WebhookClient client;
    private final Clock clock;
    private final Map<String, Failure> failures = new TreeMap<>();

    Webhooks(JsonDocument<BudgetCatalog> document, WebhookClient client, Clock clock) {
        this.client = client;
        this.document = document;
        this.clock = clock;
    }

    /** Returns a warning for each notice that is not delivered yet. */
    List<String> deliver(BudgetCatalog catalog, List<BudgetStatus> statuses) {
        Map<BudgetStatus, Budget> due = new HashMap<>();
        Set<String> undelivered = new HashSet<>();
        for (BudgetStatus status : statuses) {
            BudgetCatalog.Entry entry = catalog.budgets().get(status.name()).in(status.month());
            if (!entry.budget().webhook().isEmpty() && status.reachedPercent() > entry.notifiedPercent()) {
                undelivered.add(status.name());
                Failure last = failures.get(status.name());
                if (last == null || !last.budget().equals(entry.budget())
                        || clock.nanos() - last.atNanos() >= RETRY_INTERVAL.toNanos()) {
                    due.put(status, entry.budget());
                }
            }
        }
        failures.keySet().retainAll(undelivered);
        if (!due.isEmpty()) {
            postAll(due);
        }
        return failures.values().stream().map(Failure::warning).toList();
    }

    private void postAll(Map<BudgetStatus, Budget> due) {
        Map<BudgetStatus, CompletionStage<String>> problems = new HashMap<>();
        due.forEach((status, budget) -> problems.put(status, client.post(budget, MeterJson.write(status))));
        due.forEach((status, budget) -> note(status, budget, Blocking.await(problems.get(status))));
    }

    private void note(BudgetStatus status, Budget budget, String problem) {
        if (problem.isEmpty()) {
            failures.remove(status.name());
            document.update(catalog -> catalog.notified(status.name(), budget, status.month(), status.reachedPercent()));
        } else {
            failures.put(status.name(), new Failure(budget, clock.nanos(), "the webhook of budget '" + status.name() + "' at "
                    + budget.webhookHost() + " has failed (" + problem + "); it is tried again"));
        }
    }
}
