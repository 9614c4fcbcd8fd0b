package io.lazuli.identity.web;

import io.lazuli.api.ApiException;
import io.lazuli.api.identity.UserApi;
import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.Fact.Guest;
import io.lazuli.identity.directory.Fact.Invitation;
import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.directory.IdentityNames;
import io.lazuli.identity.invite.InvitationLink;
import io.lazuli.identity.invite.InvitationRules;
import io.lazuli.security.identity.Principal;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The pages behind the link of an invitation into a project. Mail scanners open links, so only a form uses it up. It blocks. */
final class JoinPages {

    static final String NEW_ACCOUNT = InvitationLink.PATH + "/new";

    private static final String TITLE = "You are invited";

    private final Issuer issuer;
    private final Authorizations visits;
    private final LocalSignIn local;
    private final RateLimit failures;

    JoinPages(Issuer issuer, Authorizations visits, LocalSignIn local) {
        this.issuer = issuer;
        this.visits = visits;
        this.local = local;
        this.failures = new RateLimit(30, 2_000, issuer.clock());
    }

    WebReply show(Browser browser) {
        return withLink(browser, link -> {
            String choice = browser.request().get("account");
            Optional<Browser.SignedIn> person = browser.signedIn();
            if (person.isPresent() && choice.isEmpty()) {
                return acceptPage(browser, link, person.get().user());
            }
            return choice.equals("other") || hasAccount(link) ? signIn(browser, link, "")
                    : newAccountPage(browser, link, link.invitation().displayName(), "").reply(200);
        });
    }

    private WebReply acceptPage(Browser browser, InvitationLink link, Principal user) {
        Page page = visits.page(TITLE).text(issuer.invitations().summary(link.invitation()))
                .text("The invitation is for " + link.invitation().mail() + ". You are signed in as "
                        + Authorizations.nameOf(user) + ".")
                .ownForm(InvitationLink.PATH, browser, Map.of("token", link.token(), "user", user.id()))
                .submit("Accept invitation").link("Use another account", link.pathAndQuery() + "&account=other");
        if (!hasAccount(link)) {
            page.link("Create a new account", link.pathAndQuery() + "&account=new");
        }
        return page.hint("The project's owners will see your name and mail address.").reply(200);
    }

    private Page newAccountPage(Browser browser, InvitationLink link, String displayName, String problem) {
        String name = InvitationRules.userName(link.invitation());
        return visits.page(TITLE).text(issuer.invitations().summary(link.invitation()) + " You will sign in with this user name:")
                .code(name).problem(problem).ownForm(NEW_ACCOUNT, browser, Map.of("token", link.token()))
                .field("Your name", "name", "name", displayName).userName(name)
                .field("New password", "password", "new-password", "").field("Once more", "again", "new-password", "")
                .hint("The password needs at least " + UserApi.MIN_PASSWORD_LENGTH + " characters.")
                .submit("Create account").link("I already have an account", link.pathAndQuery() + "&account=other");
    }

    WebReply accept(Browser browser) {
        return withLink(browser, link -> {
            // Somebody else may have signed in since the page was shown.
            Principal user = browser.signedIn().map(Browser.SignedIn::user)
                    .filter(shown -> shown.id().equals(browser.request().get("user"))).orElseThrow(Authorizations::expired);
            issuer.invitations().accept(link.invitation(), user.id());
            recordAcceptance(browser, link.invitation(), user.text(), "");
            return land(link);
        });
    }

    WebReply createAccount(Browser browser) {
        WebRequest request = browser.request();
        String displayName = IdentityNames.cleaned(request.get("name"));
        return withLink(browser, link -> {
            Optional<String> objection =
                    LocalSignIn.objectionToNewPassword(request, InvitationRules.userName(link.invitation()));
            if (objection.isPresent()) {
                return newAccountPage(browser, link, displayName, objection.get()).reply(400);
            }
            return issuer.invitations().acceptAsGuest(link.invitation(), displayName, request.get("password")).map(joined -> {
                recordAcceptance(browser, link.invitation(), "user/" + joined.user().name(), " as a new guest");
                return local.afterFirstPassword(browser, flowOf(link), joined.user(), joined.validity());
            }).orElseGet(() -> revisit(browser, link));
        });
    }

    private WebReply withLink(Browser browser, Function<InvitationLink, WebReply> whileOpen) {
        WebRequest request = browser.request();
        failures.take(request.client());
        try {
            InvitationLink link = issuer.invitations().open(request.get("token")).orElseThrow(InvitationRules::ended);
            failures.giveBack(request.client());
            return link.invitation().isOpen() ? whileOpen.apply(link) : revisit(browser, link);
        } catch (ApiException refusal) {
            issuer.trail().refused(request, "", refusal.status(), refusal.code());
            return visits.page("That did not work").problem(refusal.getMessage()).reply(refusal.status());
        }
    }

    /** Whoever has accepted, and was interrupted, still gets to the landing. Nobody else does. */
    private WebReply revisit(Browser browser, InvitationLink link) {
        return browser.signedIn().filter(person -> person.user().id().equals(link.invitation().acceptedBy())).isPresent()
                ? land(link) : signIn(browser, link, "this invitation was accepted already; sign in with that account to go on");
    }

    private WebReply land(InvitationLink link) {
        return !link.landingUrl().isEmpty() ? WebReply.redirect(link.landingUrl()) : visits.page("Invitation accepted")
                .text("You can now open the applications of the project “" + link.invitation().project() + "”.")
                .link("Your account", Authorizations.ACCOUNT).reply(200);
    }

    private WebReply signIn(Browser browser, InvitationLink link, String problem) {
        String name = hasAccount(link) ? InvitationRules.userName(link.invitation()) : "";
        return visits.signInPage(browser, flowOf(link), name, problem).reply(200);
    }

    /** Only whoever reads the mail of an address learns this of it. */
    private boolean hasAccount(InvitationLink link) {
        return issuer.lease().last().directory().named(User.class, InvitationRules.userName(link.invitation())).isPresent();
    }

    private Flow flowOf(InvitationLink link) {
        return Flow.ofPage("your invitation", link.pathAndQuery(), issuer.clock().epochMillis());
    }

    private void recordAcceptance(Browser browser, Invitation invitation, String user, String how) {
        issuer.trail().changedIn(invitation.project(), browser.request(), user,
                "accepted the invitation of " + invitation.mail() + " by " + invitation.inviter() + how);
    }

    /** Returns the URL of the application that a guest's invitation was for. */
    static Optional<String> homeOf(Directory directory, Principal user) {
        return directory.find(Guest.class, user.id())
                .filter(guest -> !guest.homeUrl().isEmpty() && user.admissions().projects().contains(guest.project()))
                .map(Guest::homeUrl);
    }
}
