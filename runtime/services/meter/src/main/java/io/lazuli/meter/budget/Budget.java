package io.lazuli.meter.budget;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lazuli.meter.MeterException;
import io.lazuli.meter.bill.Audience;
import io.lazuli.meter.bill.Bill;
import io.lazuli.meter.bill.Scope;
import io.lazuli.meter.project.Payer;
import io.lazuli.meter.project.Payers;
import io.lazuli.service.usage.Owner;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.stream.Stream;

/**
 * A limit for the charges of a scope in each month.
 *
 * @param warnAt percentages of the amount; 100 is always among them
 * @param webhook a URL, which may hold a secret; empty for none
 * @param stop whether the scope's deployments are stopped at 100 percent
 * @param webhookIsJudged whether the rules on addresses hold for it; false for one that an earlier version has stored
 * @param project to which the budget belongs, and beyond which it neither counts nor stops; null for one of the cloud
 */
public record Budget(Scope scope, BigDecimal amount, String currency, List<Integer> warnAt, String webhook, boolean stop,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean webhookIsJudged, Payer project) {
    static final int FULL_PERCENT = 100;
    private static final int MAX_PERCENT = 1_000;
    private static final int MAX_THRESHOLDS = 10;
    private static final int MAX_URL_CHARS = 2_000;

    public Budget {
        warnAt = Stream.concat(warnAt.stream(), Stream.of(FULL_PERCENT)).distinct().sorted().toList();
        if (amount.signum() <= 0) {
            throw MeterException.invalid("the amount of a budget must be more than 0");
        }
        if (warnAt.size() > MAX_THRESHOLDS || warnAt.getFirst() < 1 || warnAt.getLast() > MAX_PERCENT) {
            throw MeterException.invalid("a budget warns at up to " + MAX_THRESHOLDS + " percentages from 1 to " + MAX_PERCENT);
        }
        if (!webhook.isEmpty() && !isWebAddress(webhook)) {
            throw MeterException.invalid("a webhook is an http or https URL without a user name, of at most " + MAX_URL_CHARS
                    + " characters");
        }
        if (stop && scope.owner().filter(owner -> owner.kind() == Owner.Kind.ACCOUNT).isPresent()) {
            throw MeterException.invalid("a budget stops only deployments; an account is limited by its quotas");
        }
        if (stop && scope.owner().filter(owner -> owner.kind() == Owner.Kind.DATABASE).isPresent()) {
            throw MeterException.invalid("a budget stops only deployments; for a database it can only warn");
        }
    }

    /** One of the cloud. */
    public Budget(Scope scope, BigDecimal amount, String currency, List<Integer> warnAt, String webhook, boolean stop,
            boolean webhookIsJudged) {
        this(scope, amount, currency, warnAt, webhook, stop, webhookIsJudged, null);
    }

    /** As an earlier version has stored it. */
    public Budget(Scope scope, BigDecimal amount, String currency, List<Integer> warnAt, String webhook, boolean stop) {
        this(scope, amount, currency, warnAt, webhook, stop, false);
    }

    static boolean isWebAddress(String text) {
        try {
            URI uri = new URI(text);
            return text.length() <= MAX_URL_CHARS && text.matches("(?i)https?:.*") && uri.getHost() != null
                    && uri.getUserInfo() == null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    Audience audience(Payers payers) {
        return project == null ? Audience.ofAll(payers)
                : new Audience(payers, holding -> Payer.of(holding).equals(project));
    }

    /** Whether it loses its meaning when a project is removed, or when a deployment or an account leaves its project. */
    boolean goesWith(Scope gone) {
        return gone.project().map(name -> scope.equals(gone) || (project != null && project.project().equals(name)))
                .orElse(scope.equals(gone) && project != null);
    }

    /** The highest percentage that the bill has reached; 0 for none, and for a bill in another currency. */
    int reachedBy(Bill bill) {
        return !bill.currency().equals(currency) ? 0 : warnAt.reversed().stream()
                .filter(percent -> bill.total().compareTo(amount.multiply(BigDecimal.valueOf(percent, 2))) >= 0)
                .findFirst().orElse(0);
    }

    /** What may be shown of the webhook. */
    String webhookHost() {
        return webhook.isEmpty() ? "" : URI.create(webhook).getAuthority();
    }
}
