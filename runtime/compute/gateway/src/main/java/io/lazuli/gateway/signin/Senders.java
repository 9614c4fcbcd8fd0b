package io.lazuli.gateway.signin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.lazuli.kernel.Failures;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Finds out who has sent a request. Results fail if the node cannot tell. */
record Senders(Identities identities) {

    sealed interface Sender {}

    /** @param reason why its credential does not count; empty if it has none */
    record Stranger(String reason) implements Sender {}

    record Known(Login login, Principal principal, boolean byCookie) implements Sender {}

    /** A bearer token comes first. One that does not count may be the application's own, so then the cookie is tried. */
    CompletableFuture<Sender> of(Visit visit, Rules rules) {
        Optional<String> token = visit.bearerToken();
        if (token.isEmpty()) {
            return ofCookie(visit, rules);
        }
        CompletableFuture<Login> login = identities.tokens().verify(token.get(), Set.of(visit.audience()))
                .thenApply(genuine -> notOlderThanDeployment(genuine, rules));
        return known(login, false).thenCompose(sender -> sender instanceof Known ? completedFuture(sender)
                : ofCookie(visit, rules).thenApply(other -> other instanceof Known ? other : sender));
    }

    CompletableFuture<Sender> ofCookie(Visit visit, Rules rules) {
        Optional<String> cookie = visit.cookie(Visit.Cookie.SITE);
        return cookie.isEmpty() ? completedFuture(new Stranger(""))
                : known(identities.browsers().resume(visit.site(rules), cookie.get()), true);
    }

    /** With every change that was acknowledged. */
    static CompletableFuture<Sender> newest(Known known) {
        return known.login().newest().<Sender>thenApply(principal -> new Known(known.login(), principal, known.byCookie()))
                .exceptionallyCompose(Senders::strangerIfRefused);
    }

    private static Login notOlderThanDeployment(Login login, Rules rules) {
        if (login.issuedAtMillis() < rules.deploymentCreatedAtMillis()) {
            throw IdentityException.refused("the token is older than this deployment");
        }
        return login;
    }

    private static CompletableFuture<Sender> known(CompletableFuture<Login> genuine, boolean byCookie) {
        return genuine.thenCompose(login -> login.current().<Sender>thenApply(principal -> new Known(login, principal, byCookie)))
                .exceptionallyCompose(Senders::strangerIfRefused);
    }

    private static CompletableFuture<Sender> strangerIfRefused(Throwable failure) {
        return refusal(failure).map(reason -> CompletableFuture.<Sender>completedFuture(new Stranger(reason)))
                .orElseGet(() -> CompletableFuture.failedFuture(failure));
    }

    /** Empty if the failure is the cloud's. */
    static Optional<String> refusal(Throwable failure) {
        return Failures.cause(failure) instanceof IdentityException e && e.reason() == IdentityException.Reason.REFUSED
                ? Optional.of(sentence(e)) : Optional.empty();
    }

    static String sentence(IdentityException failure) {
        String text = failure.getMessage();
        return text.isEmpty() ? text
                : Character.toUpperCase(text.charAt(0)) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }
}
