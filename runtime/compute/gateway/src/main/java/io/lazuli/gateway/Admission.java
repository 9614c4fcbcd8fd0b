package io.lazuli.gateway;

import io.lazuli.gateway.http.ForwardedHeaders;
import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.http.PrivateAnswers;
import io.lazuli.gateway.signin.CrossOrigin;
import io.lazuli.gateway.signin.GuardedRequest;
import io.lazuli.gateway.signin.Verdict;
import io.lazuli.security.identity.Login;
import io.lazuli.spec.role.SignInRule;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** With which rules of sign-in one request was checked, and as whom it has passed them. Runs on the client's event loop. */
final class Admission {

    /** A request that lasts is checked again so often. */
    static final long RECHECK_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ProxyLoop loop;
    private final GuardedRequest visit;
    private final List<SignInRule> rules;
    /** Null unless somebody is signed in. */
    private Login login;
    private CharSequence headerLines = "";
    private long checkedAtNanos;
    private boolean rechecking;

    Admission(ProxyLoop loop, GuardedRequest visit, List<SignInRule> rules, long nowNanos) {
        this.loop = loop;
        this.visit = visit;
        this.rules = rules;
        checkedAtNanos = nowNanos;
    }

    /**
     * Calls back on the loop, mostly before it returns.
     *
     * @param decided gets the gateway's own answer, or none if the request passes
     * @param afterWait is run after that, unless the decision came at once
     */
    void decide(Consumer<Optional<Page>> decided, Runnable afterWait) {
        CompletableFuture<Verdict> verdict = loop.shared.signIn.decide(visit, rules);
        if (verdict.isDone()) {
            decided.accept(take(verdict.join()));
        } else {
            verdict.thenAccept(late -> loop.execute(() -> {
                decided.accept(take(late));
                afterWait.run();
            }));
        }
    }

    private Optional<Page> take(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Answered answered -> Optional.of(CrossOrigin.allow(visit, rules, answered.page()));
            case Verdict.Anonymous anonymous -> {
                ForwardedHeaders.removeOtherPaths(visit.request().headers());
                yield Optional.empty();
            }
            case Verdict.SignedIn signedIn -> {
                login = signedIn.login();
                headerLines = loop.principalHeaders.of(signedIn);
                yield Optional.empty();
            }
        };
    }

    List<SignInRule> rules() {
        return rules;
    }

    /** Changes the headers of the role's answer as the sign-in asks. */
    void amend(HttpHeaders answer) {
        if (login != null) {
            PrivateAnswers.ofSignedIn(answer);
        }
        CrossOrigin.allow(visit, rules, answer);
    }

    /** Each with its line end; empty unless somebody is signed in. */
    CharSequence headerLines() {
        return headerLines;
    }

    /** @param end is called later on the loop if the sender would no longer pass */
    void review(long nowNanos, Consumer<Page> end) {
        if (login != null && !rechecking && nowNanos - checkedAtNanos >= RECHECK_NANOS) {
            rechecking = true;
            checkedAtNanos = nowNanos;
            loop.shared.signIn.recheck(visit, rules, login).thenAccept(refusal -> loop.execute(() -> {
                rechecking = false;
                refusal.ifPresent(end);
            }));
        }
    }
}
