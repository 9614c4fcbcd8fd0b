package io.lazuli.admin.access;

import io.lazuli.admin.tokens.SignedInCaller;
import io.lazuli.admin.tokens.TokenCaller;
import io.lazuli.api.ApiException;
import io.lazuli.api.Caller;
import io.lazuli.api.Endpoint;
import io.lazuli.security.identity.Audiences;
import io.lazuli.security.identity.Login;
import io.vertx.core.Future;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Finds the callers behind the issuer's tokens and cookies. Results fail with 401 or 503. For one event loop. */
record Logins(Identities identities) {

    private static final Set<String> AUDIENCES = Set.of(Audiences.MANAGEMENT);

    /** An upload may outlast its token, but a live stream has no end of its own. The principal is asked each time. */
    Future<Caller> callerOf(Credential.OfIssuer credential, AdminRequestContext requestContext, long nowMillis) {
        if (requestContext.endpoint().filter(endpoint -> endpoint.transport() == Endpoint.Transport.EVENTS).isPresent()
                && requestContext.login().filter(login -> login.expiresAtMillis() <= nowMillis).isPresent()) {
            return Future.failedFuture(new ApiException(401, "Unauthorized", "this sign-in has expired"));
        }
        return requestContext.login().map(Future::succeededFuture).orElseGet(() -> loginOf(credential))
                .compose(login -> answer(login.current()).map(who -> SignedInCaller.of(login, who)));
    }

    /** Otherwise somebody who is disabled could go on with a token that they have made. */
    Future<Caller> whileMakerIsActive(TokenCaller holder) {
        String makerId = holder.token().makerId();
        return makerId == null ? Future.succeededFuture(holder)
                : answer(identities.tokens().active(makerId, holder.token().createdAtMillis())).map(holder);
    }

    Future<Void> signOut(Login login) {
        return answer(identities.browsers().signOut(login));
    }

    private Future<Login> loginOf(Credential.OfIssuer credential) {
        return answer(switch (credential) {
            case Credential.AccessToken(String text) -> identities.tokens().verify(text, AUDIENCES);
            case Credential.IssuerCookie cookie -> identities.browsers().resume(cookie.site(), cookie.value());
        });
    }

    static <T> Future<T> answer(CompletionStage<T> result) {
        return OnLoop.of(SignedInCaller.explained(result));
    }
}
