package io.lazuli.gateway.signin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.lazuli.kernel.Failures;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Authenticates the caller of a request. The futures fail if the node cannot verify credentials now. */
record CallerResolver(Identities identities) {

    sealed interface Resolution {}

    /** @param reason why its credential was rejected; empty if it has none */
    record Unauthenticated(String reason) implements Resolution {}

    record Authenticated(Login login, Principal principal, boolean byCookie) implements Resolution {}

    /** Tries the bearer token first. A rejected token may be the application's own, so then the cookie is tried. */
    CompletableFuture<Resolution> of(GuardedRequest guarded, Rules rules) {
        Optional<String> token = guarded.bearerToken();
        if (token.isEmpty()) {
            return ofCookie(guarded, rules);
        }
        CompletableFuture<Login> login = identities.tokens().verify(token.get(), Set.of(guarded.audience()))
                .thenApply(genuine -> notOlderThanDeployment(genuine, rules));
        return known(login, false).thenCompose(sender -> sender instanceof Authenticated ? completedFuture(sender)
                : ofCookie(guarded, rules).thenApply(other -> other instanceof Authenticated ? other : sender));
    }

    CompletableFuture<Resolution> ofCookie(GuardedRequest guarded, Rules rules) {
        Optional<String> cookie = guarded.cookie(GuardedRequest.Cookie.SITE);
        return cookie.isEmpty() ? completedFuture(new Unauthenticated(""))
                : known(identities.browsers().resume(guarded.site(rules), cookie.get()), true);
    }

    /** Resolves the caller again, with every acknowledged change of the directory. */
    static CompletableFuture<Resolution> newest(Authenticated known) {
        return known.login().newest().<Resolution>thenApply(
                principal -> new Authenticated(known.login(), principal, known.byCookie()))
                .exceptionallyCompose(CallerResolver::unauthenticatedIfRefused);
    }

    private static Login notOlderThanDeployment(Login login, Rules rules) {
        if (login.issuedAtMillis() < rules.deploymentCreatedAtMillis()) {
            throw IdentityException.refused("the token is older than this deployment");
        }
        return login;
    }

    private static CompletableFuture<Resolution> known(CompletableFuture<Login> genuine, boolean byCookie) {
        return genuine.thenCompose(
                login -> login.current().<Resolution>thenApply(principal -> new Authenticated(login, principal, byCookie)))
                .exceptionallyCompose(CallerResolver::unauthenticatedIfRefused);
    }

    private static CompletableFuture<Resolution> unauthenticatedIfRefused(Throwable failure) {
        return refusal(failure).map(reason -> CompletableFuture.<Resolution>completedFuture(new Unauthenticated(reason)))
                .orElseGet(() -> CompletableFuture.failedFuture(failure));
    }

    /** Returns why the credential was rejected, or empty if the cloud itself has failed. */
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
