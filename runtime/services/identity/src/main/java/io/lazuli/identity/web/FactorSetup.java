package io.lazuli.identity.web;

import io.lazuli.identity.credential.FactorChanges;
import io.lazuli.identity.credential.Totp;
import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.directory.Passkey;
import io.lazuli.identity.directory.SecondFactors;
import io.lazuli.identity.directory.StoredName;
import io.lazuli.identity.directory.Tickets;
import io.lazuli.identity.token.Claims;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The pages that set up a second factor in the middle of a flow. It blocks.
 *
 * @param next takes the flow's next step
 */
record FactorSetup(Issuer issuer, Authorizations visits, SignInChecks checks, BiFunction<Browser, ProvenUser, WebReply> next) {

    static final String PATH = "/signin/setup";
    static final String ABOUT_PASSKEYS = "With a passkey you sign in by fingerprint, face or PIN, without typing your password.";

    /** A {@link ProvenUser} who waits at a page. It leads to a session, so it works once, and only in its browser. */
    @StoredName("SetupStep")
    record SetupStep(String id, String binding, Flow flow, String userId, long epoch, List<String> methods, long expiresAtMillis)
            implements Tickets.Ticket {}

    WebReply goOn(Browser browser, ProvenUser proven) {
        return next.apply(browser, proven);
    }

    /** For a user without a second factor. */
    WebReply offer(Browser browser, ProvenUser proven) {
        return offer(browser, proven, "");
    }

    private WebReply offer(Browser browser, ProvenUser proven, String problem) {
        Directory directory = issuer.lease().now().directory();
        if (!issuer.passkeys().canBeAdded(directory)) {
            return beginTotp(browser, proven);
        }
        boolean required = SecondFactors.of(directory, proven.user().id()).required();
        String step = sealed(browser, proven);
        Page page = visits.page("Protect your account").notice(browser.notice())
                .text((required ? "A password alone is not enough here. " : "") + ABOUT_PASSKEYS).problem(problem);
        issuer.passkeys().askForNewPasskey(page, browser, directory, proven.user(), PATH, fields(step, "passkey"));
        page.or().ownForm(PATH, browser, fields(step, "totp")).submitPlainly("Use an authenticator app");
        if (!required) {
            page.ownForm(PATH, browser, fields(step, "continue")).submitPlainly("Not now");
        }
        return page.reply(problem.isEmpty() ? 200 : 400);
    }

    WebReply choose(Browser browser) {
        SetupStep step = issuer.cipher().open(SetupStep.class, browser.request().get("step"))
                .filter(own -> browser.isBoundTo(own.binding()) && issuer.tickets().add(Tickets.Mark.class, "setup " + own.id(),
                        new Tickets.Mark(own.expiresAtMillis() + Claims.MAX_SKEW_MILLIS))).orElseThrow(Authorizations::expired);
        ProvenUser proven = checks.proven(step.flow(), step.userId(), step.epoch(), step.methods());
        String choice = browser.request().get("choice");
        // Whoever has come by a reset link sets the password before all else.
        return switch (step.flow().task() == Flow.Task.NONE ? choice : "continue") {
            case "passkey" -> addPasskey(browser, proven).orElseGet(() -> offer(browser, proven, PasskeyForms.NOT_ADDED));
            case "totp" -> newTotpPage(browser, proven).ownForm(PATH, browser, fields(sealed(browser, proven), "offer"))
                    .submitPlainly("Back").reply(200);
            case "offer" -> offer(browser, proven);
            case "factors" -> goOn(browser,
                    new ProvenUser(FactorPages.flow(nowMillis()), proven.user(), proven.validity(), proven.methods()));
            default -> goOn(browser, proven);
        };
    }

    /** Empty if the form has no right passkey. */
    Optional<WebReply> addPasskey(Browser browser, ProvenUser proven) {
        checks.failures().take(browser.request().client());
        Optional<Passkey> sent = issuer.passkeys().newPasskey(browser, proven.user());
        if (sent.isEmpty()) {
            issuer.trail().refused(browser.request(), proven.principal(), 400, "WrongPasskey");
            return Optional.empty();
        }
        checks.failures().giveBack(browser.request().client());
        FactorChanges.Changed changed = proven.changes(issuer.credentials()).addPasskey(sent.get());
        issuer.trail().changed(browser.request(), proven.principal(), "passkey '" + sent.get().name() + "' added");
        return Optional.of(added(browser, new ProvenUser(proven.flow(), proven.user(), changed.validity(), ProvenUser.BY_PASSKEY),
                changed.recoveryCodes()));
    }

    WebReply beginTotp(Browser browser, ProvenUser proven) {
        return newTotpPage(browser, proven).reply(200);
    }

    Page newTotpPage(Browser browser, ProvenUser proven) {
        CodeStep step = CodeStep.of(proven.flow(), proven.validity(), Totp.newSeed(issuer.randoms()), nowMillis());
        return totpPage(browser, step, proven.user(), "");
    }

    Page totpPage(Browser browser, CodeStep step, User user, String problem) {
        String uri = Totp.uri(step.newSeed(), issuer.cloudName(), user.name());
        return visits.page("Set up your authenticator").notice(browser.notice())
                .text("Scan this with an authenticator app, or type the key into it. Then enter the six digits that it shows.")
                .qrCode(uri).code(step.newSeed().replaceAll("(.{4})(?!$)", "$1 ")).link("Open an app on this device", uri)
                .problem(problem).ownForm(SecondFactorSignIn.CODE, browser, Map.of("step", issuer.cipher().seal(step)))
                .field("Code", "code", "one-time-code", "").submit("Continue").hint("This " + FactorPages.ENDS_SESSIONS);
    }

    WebReply finishTotp(Browser browser, ProvenUser proven, String seed) {
        FactorChanges.Changed changed = proven.changes(issuer.credentials()).setTotp(seed);
        issuer.trail().changed(browser.request(), proven.principal(), "second factor set up");
        Flow flow = proven.flow().task() == Flow.Task.TOTP ? Flow.ofAccount(Flow.Task.NONE, nowMillis()) : proven.flow();
        return added(browser, new ProvenUser(flow, proven.user(), changed.validity(), proven.methods()), changed.recoveryCodes());
    }

    private WebReply added(Browser browser, ProvenUser proven, List<String> codes) {
        return codes.isEmpty() ? goOn(browser, proven) : announceCodes(browser, proven, codes)
                .ownForm(PATH, browser, fields(sealed(browser, proven), "continue")).submit("I have saved them").reply(200);
    }

    /** Records that they were made, and begins the only page that shows them. */
    Page announceCodes(Browser browser, ProvenUser proven, List<String> codes) {
        issuer.trail().changed(browser.request(), proven.principal(), "recovery codes made");
        browser.showAt(FactorPages.PATH);
        return visits.page("Save your recovery codes").text("If you lose your passkey or phone, you sign in as "
                        + proven.user().name() + " with your password and one of these codes. Each works once.")
                .codes(codes).text("Print this page or copy them to a safe place. They are not shown again.");
    }

    WebReply afterRecoveryCode(Browser browser, ProvenUser proven, int left) {
        String step = sealed(browser, proven);
        Page page = visits.page("The code is accepted").text("It cannot be used again. " + FactorPages.codesLeft(left))
                .ownForm(PATH, browser, fields(step, "continue")).submit("Continue");
        if (proven.flow().task() == Flow.Task.NONE) {
            page.ownForm(PATH, browser, fields(step, "factors")).submitPlainly("Replace a lost passkey or phone");
        }
        return page.reply(200);
    }

    private String sealed(Browser browser, ProvenUser proven) {
        return issuer.cipher().seal(new SetupStep(issuer.randoms().guid(), browser.binding(), proven.flow(), proven.user().id(),
                proven.validity().epoch(), proven.methods(), nowMillis() + SignInChecks.STEP_MILLIS));
    }

    private static Map<String, String> fields(String step, String choice) {
        return Map.of("step", step, "choice", choice);
    }

    private long nowMillis() {
        return issuer.clock().epochMillis();
    }
}
