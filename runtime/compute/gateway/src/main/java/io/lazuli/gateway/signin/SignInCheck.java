package io.lazuli.gateway.signin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.signin.CallerResolver.Authenticated;
import io.lazuli.gateway.signin.CallerResolver.Resolution;
import io.lazuli.gateway.signin.CallerResolver.Unauthenticated;
import io.lazuli.host.SignInRule;
import io.lazuli.kernel.Failures;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides on the requests to roles with sign-in. Results never fail, and are mostly complete at once. Any thread. */
public final class SignInCheck {

    private static final Logger LOG = LoggerFactory.getLogger(SignInCheck.class);
    private static final Verdict ANONYMOUS = new Verdict.Anonymous();

    private final Identities identities;
    private final CallerResolver senders;
    private final BrowserFlow flow;

    /** @param random a secure one for any thread */
    public SignInCheck(Identities identities, RandomGenerator random) {
        this.identities = identities;
        senders = new CallerResolver(identities);
        flow = new BrowserFlow(identities, random);
    }

    /** @param roleRules at least one, and none that is off */
    public CompletableFuture<Verdict> decide(GuardedRequest visit, List<SignInRule> roleRules) {
        Optional<Page> preflight = CrossOrigin.preflight(visit, roleRules);
        if (preflight.isPresent()) {
            return completedFuture(new Verdict.Answered(preflight.get()));
        }
        Optional<String> own = visit.ownPath();
        CompletableFuture<Verdict> verdict = own.isPresent()
                ? ofOwnPath(visit, new Rules(roleRules), own.get()).thenApply(Verdict.Answered::new)
                : ofApplication(visit, Rules.at(visit.path(), roleRules));
        return verdict.exceptionally(failure -> new Verdict.Answered(unavailable(visit, failure)));
    }

    /** For a request that has passed as this login, and lasts. Tells what ends it, if anything does. */
    public CompletableFuture<Optional<Page>> recheck(GuardedRequest visit, List<SignInRule> roleRules, Login login) {
        Rules rules = Rules.at(visit.path(), roleRules);
        return login.current().thenApply(principal -> rules.admit(principal, visit.deployment()) ? Optional.<Page>empty()
                : Optional.of(SignInPages.notAllowed(visit, principal, visit.here())))
                .exceptionally(failure -> Optional.of(CallerResolver.refusal(failure)
                        .map(reason -> SignInPages.unauthorized(visit, reason)).orElseGet(() -> unavailable(visit, failure))));
    }

    private CompletableFuture<Page> ofOwnPath(GuardedRequest visit, Rules rules, String path) {
        if (!path.equals("/me")) {
            return flow.answer(visit, rules, path);
        }
        return judged(visit, rules).thenApply(sender -> switch (sender) {
            case Unauthenticated stranger -> SignInPages.unauthorized(visit, stranger.reason());
            case Authenticated known -> rules.admit(known.principal(), visit.deployment()) ? Claims.page(known.principal())
                    : SignInPages.notAllowed(visit, known.principal(), visit.here());
        });
    }

    private CompletableFuture<Verdict> ofApplication(GuardedRequest visit, Rules rules) {
        if (rules.isEmpty()) {
            return completedFuture(ANONYMOUS);
        }
        String secret = visit.request().target().roleSecret();
        if (secret.isEmpty()) {
            return ofSender(visit, rules);
        }
        return identities.deployments().isRoleSecret(visit.deployment(), rules.deploymentCreatedAtMillis(), secret)
                .exceptionallyCompose(failure -> CallerResolver.refusal(failure).isPresent() ? completedFuture(false)
                        : CompletableFuture.failedFuture(failure))
                .thenCompose(genuine -> genuine ? completedFuture(ANONYMOUS) : ofSender(visit, rules));
    }

    private CompletableFuture<Verdict> ofSender(GuardedRequest visit, Rules rules) {
        return judged(visit, rules).thenCompose(sender -> {
            if (sender instanceof Authenticated known && rules.admit(known.principal(), visit.deployment())
                    && !(known.byCookie() && visit.mayBeForged())) {
                return identities.browsers().assertion(known.login(), known.principal(), visit.audience())
                        .thenApply(assertion -> new Verdict.SignedIn(known.login(), known.principal(), assertion));
            }
            return rules.required() ? refusal(visit, rules, sender).thenApply(Verdict.Answered::new) : completedFuture(ANONYMOUS);
        });
    }

    /** Somebody who was put into a group a moment ago is not refused. */
    private CompletableFuture<Resolution> judged(GuardedRequest visit, Rules rules) {
        return senders.of(visit, rules).thenCompose(sender ->
                sender instanceof Authenticated known && rules.required() && !rules.admit(known.principal(), visit.deployment())
                        ? CallerResolver.newest(known) : completedFuture(sender));
    }

    private CompletableFuture<Page> refusal(GuardedRequest visit, Rules rules, Resolution sender) {
        return switch (sender) {
            case Unauthenticated stranger when CrossOrigin.isPreflight(visit) -> completedFuture(CrossOrigin.unknownOrigin());
            case Unauthenticated stranger ->
                    visit.reads() && visit.showsPage() && visit.origin().takesBrowsers() && visit.bearerToken().isEmpty()
                            ? flow.begin(visit, rules, visit.here(), "", false)
                            : completedFuture(SignInPages.unauthorized(visit, stranger.reason()));
            case Authenticated known -> completedFuture(rules.admit(known.principal(), visit.deployment()) ? SignInPages.forged(visit)
                    : SignInPages.notAllowed(visit, known.principal(), visit.here()));
        };
    }

    private static Page unavailable(GuardedRequest visit, Throwable failure) {
        if (Failures.cause(failure) instanceof IdentityException known) {
            return SignInPages.unavailable(visit, CallerResolver.sentence(known));
        }
        LOG.warn("Could not check the sign-in for {}", visit.deployment(), failure);
        return SignInPages.unavailable(visit, "The node's log names the cause.");
    }
}
