package io.lazuli.meter.budget;

import io.lazuli.kernel.Failures;
import io.lazuli.meter.MeterException;
import io.lazuli.net.client.OutsideClient;
import io.lazuli.net.client.OutsideHosts;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.slf4j.LoggerFactory;

/**
 * Reaches the webhooks of budgets, by the rules of {@code lazuli.billing.webhook-hosts}. Any thread.
 *
 * @param hosts that a webhook may be at, unless an earlier version has stored it
 */
public record WebhookClient(OutsideClient client, OutsideHosts hosts) {

    public static final String KEY = "lazuli.billing.webhook-hosts";

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Refuses a new webhook that could never be called. Blocks, because it looks the name up. */
    public void requireAllowed(String webhook) {
        if (webhook.isEmpty() || hosts == OutsideHosts.ANY || !Budget.isWebAddress(webhook)) {
            return;
        }
        String host = URI.create(webhook).getHost();
        try {
            if (hosts == OutsideHosts.NONE || !hosts.allows(List.of(InetAddress.getAllByName(host)))) {
                throw MeterException.invalid("the webhook at " + host + " is refused: " + refusal());
            }
        } catch (UnknownHostException e) {
            // It may be known later, and each call is judged.
            LoggerFactory.getLogger(WebhookClient.class).info("the host {} of a new webhook is not known now", host);
        }
    }

    /** Completes with what went wrong, or an empty text. Messages of exceptions are left out: they may hold the URL. */
    CompletionStage<String> post(Budget budget, String json) {
        return client.postJson(URI.create(budget.webhook()), json, budget.webhookIsJudged() ? hosts : OutsideHosts.ANY, TIMEOUT)
                .thenApply(status -> status / 100 == 2 ? "" : "HTTP status " + status)
                .exceptionally(failure -> switch (Failures.cause(failure)) {
                    case OutsideClient.NotAllowedException refused -> refusal();
                    case ConnectException refused -> ConnectException.class.getSimpleName();
                    case Throwable other -> other.getClass().getSimpleName();
                });
    }

    private String refusal() {
        return hosts == OutsideHosts.NONE ? KEY + " is none" : "it is not at a public address, and " + KEY + " is not any";
    }
}
