package io.lazuli.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.http.PrivateAnswers;
import io.lazuli.gateway.policy.BasicCredentials;
import io.lazuli.gateway.signin.SignInCheck;
import io.lazuli.spec.web.SitePassword;
import io.lazuli.spec.web.WebRoleInfo;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks one request against the password of its deployment. Runs on the client's event loop. */
final class PasswordCheck {

    private static final Logger LOG = LoggerFactory.getLogger(PasswordCheck.class);
    private static final Page UNAVAILABLE =
            Page.error(HttpResponseStatus.SERVICE_UNAVAILABLE, "The password cannot be checked now.");

    private enum Outcome { VISITOR, OWN_ROLE, REFUSED, UNKNOWN }

    private final ProxyLoop loop;
    private final RoutedRequest request;
    private Optional<SitePassword> passed = Optional.empty();

    PasswordCheck(ProxyLoop loop, RoutedRequest request) {
        this.loop = loop;
        this.request = request;
    }

    /** Whether the role has a password that the request has yet to pass. The project's own network needs none. */
    boolean isDue(WebRoleInfo role) {
        return role.password().isPresent() && !role.password().equals(passed) && !request.access().isOfProject(role.exposure());
    }

    /** As {@link Admission#decide}, if it {@link #isDue}. */
    void decide(WebRoleInfo role, Consumer<Optional<Page>> decided, Runnable afterWait) {
        CompletableFuture<Outcome> outcome = check(role.deployment(), role.password().orElseThrow()).exceptionally(failure -> {
            LOG.debug("Could not check the password of {}", role.deployment(), failure);
            return Outcome.UNKNOWN;
        });
        if (outcome.isDone()) {
            decided.accept(take(outcome.join(), role));
        } else {
            outcome.thenAccept(late -> loop.execute(() -> {
                decided.accept(take(late, role));
                afterWait.run();
            }));
        }
    }

    private CompletableFuture<Outcome> check(String deployment, SitePassword password) {
        String roleSecret = request.head().target().roleSecret();
        SignInCheck signIn = loop.shared.signIn;
        return roleSecret.isEmpty() || signIn == null ? checkHeader(password)
                : signIn.isRoleSecret(deployment, password.deploymentCreatedAtMillis(), roleSecret)
                        .thenApply(genuine -> genuine ? Outcome.OWN_ROLE : Outcome.REFUSED);
    }

    private CompletableFuture<Outcome> checkHeader(SitePassword password) {
        return BasicCredentials.password(request.head().headers().get(HttpHeaderNames.AUTHORIZATION))
                .map(presented -> loop.shared.passwords.matches(password, presented)
                        .thenApply(matches -> matches ? Outcome.VISITOR : Outcome.REFUSED))
                .orElseGet(() -> completedFuture(Outcome.REFUSED));
    }

    private Optional<Page> take(Outcome outcome, WebRoleInfo role) {
        return switch (outcome) {
            case VISITOR, OWN_ROLE -> {
                passed = role.password();
                if (outcome == Outcome.VISITOR) {
                    request.head().headers().remove(HttpHeaderNames.AUTHORIZATION);
                }
                yield Optional.empty();
            }
            case REFUSED -> Optional.of(Page.error(HttpResponseStatus.UNAUTHORIZED, "This site needs a password.")
                    .with("WWW-Authenticate", "Basic realm=\"" + role.deployment() + "\", charset=\"UTF-8\""));
            case UNKNOWN -> Optional.of(loop.shared.customPages.error(role, UNAVAILABLE));
        };
    }

    /** The application has not seen the password, so it may take its answer for a public one. */
    void amend(HttpHeaders answer) {
        if (passed.isPresent()) {
            PrivateAnswers.ofSignedIn(answer);
        }
    }
}
