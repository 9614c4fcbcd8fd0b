package io.lazuli.identity.web;

import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.Fact.SessionValidity;
import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.directory.SecondFactors;
import java.util.Map;
import java.util.Optional;

/** Asks for a passkey, the code of an authenticator or a recovery code, and checks it. It blocks. */
record SecondFactorSignIn(Issuer issuer, Authorizations visits, SignInChecks checks, FactorSetup setup) {

    static final String CODE = "/signin/code";
    static final String PASSKEY = "/signin/passkey";
    static final String RECOVERY = "/signin/recovery";

    private static final String WRONG_CODE = "this code is wrong, or was used already";
    private static final String WRONG_PASSKEY = "this passkey does not work here, or this page was open too long; try again";

    WebReply ask(Browser browser, Flow flow, User user, SessionValidity validity) {
        return page(browser, CodeStep.of(flow, validity, "", issuer.clock().epochMillis()), user, "").reply(200);
    }

    WebReply code(Browser browser) {
        CodeStep step = stepOf(browser);
        User user = checks.userOf(step.userId(), step.epoch());
        Optional<String> newSeed = Optional.of(step.newSeed()).filter(seed -> !seed.isEmpty());
        String code = browser.request().get("code");
        return checks.judge(browser, () -> issuer.credentials().checkCode(user, newSeed, code), WRONG_CODE,
                problem -> newSeed.isEmpty() ? page(browser, step, user, problem) : setup.totpPage(browser, step, user, problem),
                right -> newSeed.isEmpty() ? setup.goOn(browser, step.passedBy(right, ProvenUser.BY_CODE))
                        : setup.finishTotp(browser, step.passedBy(right, ProvenUser.BY_CODE), newSeed.get()));
    }

    /** A passkey verifies its user, so it also signs in without the password. */
    WebReply passkey(Browser browser) {
        if (browser.request().get("step").isEmpty()) {
            Flow flow = visits.flowOf(browser);
            return checks.judge(browser, () -> issuer.passkeys().check(browser, Optional.empty()), WRONG_PASSKEY,
                    problem -> visits.signInPage(browser, flow, "", problem),
                    right -> setup.goOn(browser, new ProvenUser(flow, right.user(), right.validity(), ProvenUser.BY_PASSKEY)));
        }
        CodeStep step = stepOf(browser);
        User user = checks.userOf(step.userId(), step.epoch());
        return checks.judge(browser, () -> issuer.passkeys().check(browser, Optional.of(user.id())), WRONG_PASSKEY,
                problem -> page(browser, step, user, problem),
                right -> setup.goOn(browser, step.passedBy(right, ProvenUser.BY_PASSKEY)));
    }

    WebReply recoveryCode(Browser browser) {
        CodeStep step = stepOf(browser);
        User user = checks.userOf(step.userId(), step.epoch());
        String code = browser.request().get("recovery");
        return checks.judge(browser, () -> issuer.credentials().checkRecoveryCode(user, code), WRONG_CODE,
                problem -> page(browser, step, user, problem), right -> {
                    ProvenUser proven = step.passedBy(right, ProvenUser.BY_CODE);
                    int left = SecondFactors.of(issuer.lease().now().directory(), user.id()).recoveryDigests().size();
                    issuer.trail().changed(browser.request(), proven.principal(), "recovery code used, " + left + " left");
                    return setup.afterRecoveryCode(browser, proven, left);
                });
    }

    private Page page(Browser browser, CodeStep step, User user, String problem) {
        Directory directory = issuer.lease().now().directory();
        SecondFactors factors = SecondFactors.of(directory, user.id());
        boolean passkey = factors.hasPasskeyAt(issuer.passkeys().host());
        Map<String, String> hidden = Map.of("step", issuer.cipher().seal(step));
        Page page = visits.page(factors.totp() && !passkey ? "Enter your code" : "Confirm that it is you")
                .notice(browser.notice()).problem(problem);
        if (passkey) {
            page.text("The account " + user.name() + " is protected by a passkey.");
            issuer.passkeys().askForPasskey(page, browser, directory, Optional.of(user.id()), hidden);
        }
        if (factors.totp()) {
            (passkey ? page.or() : page).text("Your authenticator app shows six digits for " + user.name() + ".")
                    .ownForm(CODE, browser, hidden).field("Code", "code", "one-time-code", "").submit("Continue");
        } else if (!passkey) {
            page.text("Your passkeys were made for another address of this page, and do not work here.");
        }
        if (!factors.recoveryDigests().isEmpty()) {
            page.fold("Use a recovery code", browser.request().path().equals(RECOVERY), inside -> inside
                    .ownForm(RECOVERY, browser, hidden).field("Recovery code", "recovery", "off", "")
                    .submitPlainly("Use this code"));
        }
        return page.hint("Cannot go on? An administrator can remove your second factor.");
    }

    private CodeStep stepOf(Browser browser) {
        return issuer.cipher().open(CodeStep.class, browser.request().get("step")).orElseThrow(Authorizations::expired);
    }
}
