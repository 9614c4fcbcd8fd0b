package io.lazuli.identity.web;

import io.lazuli.api.identity.UserApi;
import io.lazuli.identity.credential.Credentials;
import io.lazuli.identity.credential.Passwords;
import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.Fact.SessionValidity;
import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.directory.SecondFactors;
import io.lazuli.identity.directory.StoredName;
import io.lazuli.identity.directory.Tickets;
import io.lazuli.identity.manage.KnownSites;
import io.lazuli.identity.token.Session;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The steps of a local user: the password, its setting, and the order of all further steps. It blocks. */
final class LocalSignIn {

    static final String NEW_PASSWORD = "/signin/password";

    /** Somebody has given all of a user's factors, and may choose a password. */
    @StoredName("PasswordStep")
    record PasswordStep(String userId, long epoch, List<String> methods, long expiresAtMillis) implements Tickets.Ticket {}

    private final Issuer issuer;
    private final Authorizations visits;
    private final Credentials credentials;
    private final RateLimit failures;
    private final SignInChecks checks;
    private final FactorSetup setup;
    private final SecondFactorSignIn secondFactor;

    LocalSignIn(Issuer issuer, Authorizations visits) {
        this.issuer = issuer;
        this.visits = visits;
        this.credentials = issuer.credentials();
        this.failures = new RateLimit(30, 2_000, issuer.clock());
        this.checks = new SignInChecks(issuer, failures);
        this.setup = new FactorSetup(issuer, visits, checks, this::proven);
        this.secondFactor = new SecondFactorSignIn(issuer, visits, checks, setup);
    }

    /** Adds those of second factors, by their paths. */
    void addFactorsTo(Map<String, Function<Browser, WebReply>> pages, Map<String, Function<Browser, WebReply>> forms) {
        FactorPages own = new FactorPages(issuer, visits, checks, setup);
        pages.put(FactorPages.PATH, own::show);
        forms.putAll(Map.of(SecondFactorSignIn.CODE, secondFactor::code, SecondFactorSignIn.PASSKEY, secondFactor::passkey,
                SecondFactorSignIn.RECOVERY, secondFactor::recoveryCode, FactorSetup.PATH, setup::choose,
                FactorPages.PATH, own::change));
    }

    WebReply password(Browser browser) {
        WebRequest request = browser.request();
        Flow flow = visits.flowOf(browser);
        String name = request.get("username");
        return checks.judge(browser, () -> credentials.checkPassword(name, request.get("password"), browser::idFor),
                "the user name or the password is wrong", problem -> visits.signInPage(browser, flow, name, problem),
                right -> afterPassword(browser, flow, right.user(), right.validity()));
    }

    /** A new account has just got its password. The user may set up a second factor, and is then signed in. */
    WebReply afterFirstPassword(Browser browser, Flow flow, User user, SessionValidity validity) {
        Directory directory = issuer.lease().now().directory();
        return issuer.passkeys().canBeAdded(directory) && !SecondFactors.of(directory, user.id()).hasAny()
                ? setup.offer(browser, new ProvenUser(flow, user, validity, ProvenUser.BY_PASSWORD))
                : afterPassword(browser, flow, user, validity);
    }

    /** Somebody has shown a link that stands for the password. The second factor is asked for, and then a new password. */
    WebReply afterResetLink(Browser browser, User user, SessionValidity validity) {
        return afterPassword(browser, Flow.ofAccount(Flow.Task.PASSWORD, nowMillis()), user, validity);
    }

    private WebReply afterPassword(Browser browser, Flow flow, User user, SessionValidity validity) {
        return factorsOf(user).hasAny() ? secondFactor.ask(browser, flow, user, validity)
                : proven(browser, new ProvenUser(flow, user, validity, ProvenUser.BY_PASSWORD));
    }

    private WebReply proven(Browser browser, ProvenUser proven) {
        User user = proven.user();
        return switch (proven.flow().task()) {
            case PASSWORD -> passwordPage(browser, user, NEW_PASSWORD, issuer.cipher().seal(new PasswordStep(user.id(),
                    proven.validity().epoch(), proven.methods(), nowMillis() + SignInChecks.STEP_MILLIS)), "").reply(200);
            case TOTP -> setup.beginTotp(browser, proven);
            case NONE -> factorsOf(user).lacksRequired() ? setup.offer(browser, proven) : visits.signIn(browser, proven.flow(),
                    Session.begin(proven.validity(), nowMillis(), issuer.randoms().number(), proven.methods()));
        };
    }

    private SecondFactors factorsOf(User user) {
        return SecondFactors.of(issuer.lease().now().directory(), user.id());
    }

    WebReply changePassword(Browser browser) {
        String token = browser.request().get("token");
        PasswordStep step = issuer.cipher().open(PasswordStep.class, token).orElseThrow(Authorizations::expired);
        User user = checks.userOf(step.userId(), step.epoch());
        Flow flow = Flow.ofAccount(Flow.Task.NONE, nowMillis());
        return setPassword(browser, user, NEW_PASSWORD, SignInChecks.stands(user.id(), step.epoch()),
                validity -> proven(browser, new ProvenUser(flow, user, validity, step.methods())));
    }

    /** Mail scanners open links, so only the form uses it up. */
    WebReply invitation(Browser browser) {
        return passwordPage(browser, invited(browser), Credentials.LINK_PATH, browser.request().get("token"), "").reply(200);
    }

    WebReply acceptInvitation(Browser browser) {
        User user = invited(browser);
        return setPassword(browser, user, Credentials.LINK_PATH,
                directory -> credentials.holderOf(browser.request().get("token")).isPresent(),
                validity -> afterFirstPassword(browser, Flow.ofAccount(Flow.Task.NONE, nowMillis()), user, validity));
    }

    private User invited(Browser browser) {
        failures.take(browser.request().client());
        User user = credentials.holderOf(browser.request().get("token")).orElseThrow(() -> {
            issuer.trail().refused(browser.request(), "", 403, "WrongLink");
            return new OAuthException(403, "access_denied",
                    "this link was used already, has expired or is not complete; ask an administrator for a new one");
        });
        failures.giveBack(browser.request().client());
        return user;
    }

    private WebReply setPassword(
            Browser browser, User user, String action, Predicate<Directory> allowed, Function<SessionValidity, WebReply> next) {
        WebRequest request = browser.request();
        Optional<String> objection = objectionToNewPassword(request, user.name());
        if (objection.isPresent()) {
            return passwordPage(browser, user, action, request.get("token"), objection.get()).reply(400);
        }
        SessionValidity validity = credentials.setPassword(user, request.get("password"), allowed)
                .orElseThrow(Authorizations::expired);
        issuer.trail().changed(request, "user/" + user.name(), "password set");
        // An invitation and a reset by an owner have the same kind of link, so its notice must fit both.
        browser.showNotice(action.equals(NEW_PASSWORD) ? "Your password has been changed." : "Your new password is set.");
        return next.apply(validity);
    }

    /** Checks the two fields of a form that chooses a password. */
    static Optional<String> objectionToNewPassword(WebRequest form, String userName) {
        return form.get("password").equals(form.get("again"))
                ? Passwords.objection(form.get("password"), userName) : Optional.of("the two passwords differ");
    }

    private Page passwordPage(Browser browser, User user, String action, String token, String problem) {
        String sites = KnownSites.hostsOf(issuer.sitesOwnedBy(user.id()));
        return visits.page("Choose a password").text((sites.isEmpty() ? "" : "You are an owner of " + sites + ". ")
                        + "Your user name is " + user.name() + ". The password needs at least "
                        + UserApi.MIN_PASSWORD_LENGTH + " characters. A few unrelated words make a good one.").problem(problem)
                .ownForm(action, browser, Map.of("token", token)).userName(user.name())
                .field("New password", "password", "new-password", "").field("Once more", "again", "new-password", "")
                .submit("Set password");
    }

    private long nowMillis() {
        return issuer.clock().epochMillis();
    }
}
