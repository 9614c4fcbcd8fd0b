package io.lazuli.gateway.signin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.signin.CallerResolver.Authenticated;
import io.lazuli.gateway.signin.CallerResolver.Resolution;
import io.lazuli.gateway.signin.CallerResolver.Unauthenticated;
import io.lazuli.kernel.Failures;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.spec.role.SignInRule;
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
    private final CallerResolver callers;
    private final BrowserFlow flow;

    /** @param random a secure one for any thread */
    public SignInCheck(Identities identities, RandomGenerator random) {
        this.identities = identities;
        callers = new CallerResolver(identities);
        flow = new BrowserFlow(identities, random);
    }

    /** @param roleRules at least one, and none that is off */
    public CompletableFuture<Verdict> decide(GuardedRequest guarded, List<SignInRule> roleRules) {
        Optional<Page> preflight = CrossOrigin.preflight(guarded, roleRules);
        if (preflight.isPresent()) {
            return completedFuture(new Verdict.Answered(preflight.get()));
        }
        Optional<String> own = guarded.ownPath();
        CompletableFuture<Verdict> verdict = own.isPresent()
                ? ofOwnPath(guarded, new Rules(roleRules), own.get()).thenApply(Verdict.Answered::new)
                : ofApplication(guarded, Rules.at(guarded.path(), roleRules));
        return verdict.exceptionally(failure -> new Verdict.Answered(unavailable(guarded, failure)));
    }

    /** For a request that has passed as this login, and lasts. Tells what ends it, if anything does. */
    public CompletableFuture<Optional<Page>> recheck(GuardedRequest guarded, List<SignInRule> roleRules, Login login) {
        Rules rules = Rules.at(guarded.path(), roleRules);
        return login.current().thenApply(principal -> rules.admit(principal, guarded.deployment()) ? Optional.<Page>empty()
                : Optional.of(SignInPages.notAllowed(guarded, principal, guarded.here())))
                .exceptionally(failure -> Optional.of(CallerResolver.refusal(failure)
                        .map(reason -> SignInPages.unauthorized(guarded, reason))
                        .orElseGet(() -> unavailable(guarded, failure))));
    }

    private CompletableFuture<Page> ofOwnPath(GuardedRequest guarded, Rules rules, String path) {
        if (path.equals(InviteLink.PATH)) {
            return InviteLink.answer(identities.browsers(), guarded, rules);
        }
        if (!path.equals("/me")) {
            return flow.answer(guarded, rules, path);
        }
        return judged(guarded, rules).thenApply(sender -> switch (sender) {
            case Unauthenticated unauthenticated -> SignInPages.unauthorized(guarded, unauthenticated.reason());
            case Authenticated known -> rules.admit(known.principal(), guarded.deployment()) ? Claims.page(known.principal())
                    : SignInPages.notAllowed(guarded, known.principal(), guarded.here());
        });
    }

    private CompletableFuture<Verdict> ofApplication(GuardedRequest guarded, Rules rules) {
        if (rules.isEmpty()) {
            return completedFuture(ANONYMOUS);
        }
        String secret = guarded.request().target().roleSecret();
        if (secret.isEmpty()) {
            return ofSender(guarded, rules);
        }
        return isRoleSecret(guarded.deployment(), rules.deploymentCreatedAtMillis(), secret)
                .thenCompose(genuine -> genuine ? completedFuture(ANONYMOUS) : ofSender(guarded, rules));
    }

    /** Unlike the other results, this one fails if the node cannot tell. */
    public CompletableFuture<Boolean> isRoleSecret(String deployment, long createdAtMillis, String presented) {
        return identities.deployments().isRoleSecret(deployment, createdAtMillis, presented)
                .exceptionallyCompose(failure -> CallerResolver.refusal(failure).isPresent() ? completedFuture(false)
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<Verdict> ofSender(GuardedRequest guarded, Rules rules) {
        return judged(guarded, rules).thenCompose(sender -> {
            if (sender instanceof Authenticated known && rules.admit(known.principal(), guarded.deployment())
                    && !(known.byCookie() && guarded.mayBeForged())) {
                return identities.browsers().assertion(known.login(), known.principal(), guarded.audience())
                        .thenApply(assertion -> new Verdict.SignedIn(known.login(), known.principal(), assertion));
            }
            return rules.required() ? refusal(guarded, rules, sender).thenApply(Verdict.Answered::new)
                    : completedFuture(ANONYMOUS);
        });
    }

    /** Somebody who was put into a group a moment ago is not refused. */
    private CompletableFuture<Resolution> judged(GuardedRequest guarded, Rules rules) {
        return callers.of(guarded, rules).thenCompose(sender ->
                sender instanceof Authenticated known && rules.required() && !rules.admit(known.principal(), guarded.deployment())
                        ? lookAgain(guarded, rules, known) : completedFuture(sender));
    }

    /** A deployment whose instances have not started in its project may lack the identity that admissions go by. */
    private CompletableFuture<Resolution> lookAgain(GuardedRequest guarded, Rules rules, Authenticated known) {
        return known.principal().admissions().projects().isEmpty() ? CallerResolver.newest(known)
                : identities.deployments().ensure(guarded.deployment(), rules.deploymentCreatedAtMillis())
                        .thenCompose(ensured -> CallerResolver.newest(known));
    }

    private CompletableFuture<Page> refusal(GuardedRequest guarded, Rules rules, Resolution sender) {
        return switch (sender) {
            case Unauthenticated unauthenticated when CrossOrigin.isPreflight(guarded) ->
                    completedFuture(CrossOrigin.unknownOrigin());
            case Unauthenticated unauthenticated ->
                    guarded.reads() && guarded.showsPage() && guarded.origin().takesBrowsers() && guarded.bearerToken().isEmpty()
                            ? flow.begin(guarded, rules, guarded.here(), "", false)
                            : completedFuture(SignInPages.unauthorized(guarded, unauthenticated.reason()));
            case Authenticated known ->
                    completedFuture(rules.admit(known.principal(), guarded.deployment()) ? SignInPages.forged(guarded)
                    : SignInPages.notAllowed(guarded, known.principal(), guarded.here()));
        };
    }

    private static Page unavailable(GuardedRequest guarded, Throwable failure) {
        if (Failures.cause(failure) instanceof IdentityException known) {
            return SignInPages.unavailable(guarded, CallerResolver.sentence(known));
        }
        LOG.warn("Could not check the sign-in for {}", guarded.deployment(), failure);
        return SignInPages.unavailable(guarded, "The node's log names the cause.");
    }
}
