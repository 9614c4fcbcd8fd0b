package io.lazuli.admin.access;

import io.lazuli.admin.settings.AdminPort;
import io.lazuli.admin.tokens.TokenText;
import io.lazuli.api.ApiException;
import io.lazuli.kernel.Clock;
import io.lazuli.security.BearerToken;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Supplier;

/**
 * Checks the token of a request, and slows down an address that guesses. Past the limit of {@link SignInAttempts} each of its
 * tokens waits before it is looked at. So the right one still gets in behind a proxy, where all clients have one address. The
 * same wrong token counts once, so a script with an outdated one slows nobody down. Any thread.
 */
final class BearerTokens {

    private static final int MAX_REMEMBERED = 4_096;
    private static final long DELAY_MILLIS = 1_000;
    /** Of one address. With the delay it bounds the rate of guesses. */
    private static final int MAX_DELAYED = 16;

    /** A hash is enough: a token that merely has the hash of a wrong one is refused untried, which helps no guesser. */
    private record Wrong(String client, int tokenHash) {}

    private final Supplier<List<String>> tokens;
    private final AdminPort port;
    private final Clock clock;
    private final SignInAttempts attempts = new SignInAttempts();
    private final Map<String, Integer> delayedByClient = new HashMap<>();
    private final SequencedSet<Wrong> wrong = new LinkedHashSet<>();
    /** What was wrong for these tokens may be right for the next. */
    private List<String> wrongFor = List.of();

    BearerTokens(Supplier<List<String>> tokens, AdminPort port, Clock clock) {
        this.tokens = tokens;
        this.port = port;
        this.clock = clock;
    }

    boolean exist() {
        return !tokens.get().isEmpty();
    }

    /**
     * To be called first for each request, on its event loop.
     *
     * @param go handles the request, at once or after the delay
     * @throws ApiException 429 if too many requests of its address wait already
     */
    void pace(HttpServerRequest request, Runnable go) {
        String client = exist() && request.headers().contains(HttpHeaders.AUTHORIZATION) ? port.clientOf(request) : "";
        if (client.isEmpty() || !delays(client, request)) {
            go.run();
            return;
        }
        request.pause();
        Vertx.currentContext().owner().setTimer(DELAY_MILLIS, timer -> {
            synchronized (this) {
                delayedByClient.compute(client, (same, count) -> count == 1 ? null : count - 1);
            }
            request.resume();
            go.run();
        });
    }

    private synchronized boolean delays(String client, HttpServerRequest request) {
        if (attempts.allows(client, clock.nanos())) {
            return false;
        }
        if (delayedByClient.getOrDefault(client, 0) >= MAX_DELAYED) {
            request.response().putHeader(HttpHeaders.RETRY_AFTER, Integer.toString(SignInAttempts.INTERVAL_SECONDS));
            throw new ApiException(429, "TooManyWrongTokens", "too many wrong tokens have come from this address; try again");
        }
        delayedByClient.merge(client, 1, Integer::sum);
        return true;
    }

    static Optional<String> presentedBy(HttpServerRequest request) {
        return Optional.ofNullable(BearerToken.of(request.getHeader(HttpHeaders.AUTHORIZATION)));
    }

    /** A wrong token counts as a guess at once, unless it may be a named one or the issuer's. */
    synchronized boolean isCarriedBy(HttpServerRequest request) {
        List<String> present = tokens.get();
        if (!present.equals(wrongFor)) {
            wrong.clear();
            wrongFor = present;
        }
        Optional<String> given = presentedBy(request).filter(token -> exist());
        if (given.isEmpty() || !wrong.isEmpty() && wrong.contains(attempt(request, given.get()))) {
            return false;
        }
        if (contains(given.get())) {
            return true;
        }
        if (!TokenText.isUnguessable(given.get())) {
            refused(request);
        }
        return false;
    }

    synchronized void refused(HttpServerRequest request) {
        presentedBy(request).map(given -> attempt(request, given)).filter(wrong::add).ifPresent(attempt -> {
            if (attempts.allows(attempt.client(), clock.nanos())) {
                attempts.failed(attempt.client(), clock.nanos());
            }
            if (wrong.size() > MAX_REMEMBERED) {
                wrong.removeFirst();
            }
        });
    }

    private Wrong attempt(HttpServerRequest request, String token) {
        return new Wrong(port.clientOf(request), TokenText.hash(token).hashCode());
    }

    boolean contains(String given) {
        byte[] bytes = given.strip().getBytes(StandardCharsets.UTF_8);
        return tokens.get().stream().anyMatch(token -> MessageDigest.isEqual(bytes, token.getBytes(StandardCharsets.UTF_8)));
    }
}
