package io.lazuli.admin.access;

import io.lazuli.admin.settings.AdminPort;
import io.lazuli.admin.tokens.TokenText;
import io.lazuli.kernel.Clock;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.function.Supplier;

/** Who may read all metrics: whoever has one of the configured tokens, or without any a program of this machine. Any thread. */
public final class ScrapeAccess {

    private final BearerTokens tokens;

    public ScrapeAccess(Supplier<List<String>> tokens, AdminPort port, Clock clock) {
        this.tokens = new BearerTokens(tokens, port, clock);
    }

    /** As {@link AdminAccess#pace}. */
    public void pace(HttpServerRequest request, Runnable go) {
        tokens.pace(request, go);
    }

    /** Whether the request presents a named token or one of the issuer. It then gets no more than its grants allow. */
    public boolean isNamed(HttpServerRequest request) {
        return BearerTokens.presentedBy(request).filter(given -> TokenText.isUnguessable(given) && !tokens.contains(given))
                .isPresent();
    }

    public boolean admits(HttpServerRequest request) {
        if (tokens.exist()) {
            return tokens.isCarriedBy(request);
        }
        return ConsoleOrigin.isLocal(request) && !ConsoleOrigin.isOfOtherSite(request)
                && BearerTokens.presentedBy(request).filter(given -> TokenText.isMeant(given) || TokenText.isOfIssuer(given))
                        .isEmpty();
    }
}
