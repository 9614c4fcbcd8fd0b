package io.lazuli.identity.web;

import com.nimbusds.jwt.JWTClaimsSet;
import io.lazuli.api.ApiJson;
import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.StoredName;
import io.lazuli.identity.directory.Tickets;
import io.lazuli.identity.directory.Urls;
import io.lazuli.identity.manage.KnownSites;
import io.lazuli.identity.token.Claims;
import io.lazuli.identity.token.Session;
import io.lazuli.kernel.Blocking;
import io.lazuli.security.identity.Principal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A user's own page, and the sign-out. It blocks. */
record AccountPages(Issuer issuer, Authorizations visits) {

    static final String SIGN_OUT = "/signout";

    /** Where a client wants the browser after the sign-out. */
    @StoredName("Farewell")
    record Farewell(String url, long expiresAtMillis) implements Tickets.Ticket {}

    /** A change of the account needs a new sign-in, so an open browser is not enough to take it over. */
    WebReply account(Browser browser) {
        Flow.Task task = Stream.of(Flow.Task.values()).filter(any -> ApiJson.word(any).equals(browser.request().get("change")))
                .findAny().orElse(Flow.Task.NONE);
        Optional<Principal> person = browser.signedIn().map(Browser.SignedIn::user);
        if (person.isEmpty() || task != Flow.Task.NONE) {
            return visits.ask(browser, Flow.ofAccount(task, issuer.clock().epochMillis()), "",
                    person.filter(user -> !user.isOutside()).map(Principal::name).orElse(""));
        }
        return page(browser, person.get());
    }

    WebReply page(Browser browser, Principal user) {
        Page page = visits.page("You are signed in").notice(browser.notice()).text(Authorizations.nameOf(user));
        List<String> sites = Stream.concat(issuer.sitesOwnedBy(user.id()).stream(),
                JoinPages.homeOf(issuer.lease().last().directory(), user).stream()).distinct().toList();
        sites.forEach(url -> page.mainLink("Open " + KnownSites.hostOf(url), url));
        if (sites.isEmpty()) {
            page.text("You can close this page, or open an application.");
        }
        if (!user.groups().isEmpty()) {
            page.hint("Groups: " + String.join(", ", user.groups()));
        }
        if (!user.isOutside()) {
            Directory directory = Blocking.await(issuer.lease().leased()).directory();
            page.link("Change your password", Authorizations.ACCOUNT + "?change=password");
            if (FactorPages.isOffered(directory, user.id())) {
                page.link(FactorPages.TITLE, FactorPages.PATH);
            } else {
                page.link(directory.factorsOf(user.id()).totp() ? "Replace your authenticator" : "Set up an authenticator",
                        Authorizations.ACCOUNT + "?change=totp");
            }
        }
        page.link("Connect a computer", DrivePages.PATH);
        return page.ownForm(SIGN_OUT, browser, Map.of()).submitPlainly("Sign out").reply(200);
    }

    /** The end-session endpoint of OpenID Connect. The person is asked, unless an id token of this session comes along. */
    WebReply endSession(Browser browser) {
        WebRequest request = browser.request();
        Optional<JWTClaimsSet> hint = Optional.of(request.get("id_token_hint")).filter(token -> !token.isEmpty())
                .map(token -> issuer.tokens().own(token, Claims.Use.ID));
        String wanted = request.get("post_logout_redirect_uri");
        String url = Optional.of(hint.map(claims -> claims.getAudience().getFirst()).orElse(request.get("client_id")))
                .filter(id -> !id.isEmpty() && Clients.redirectsTo(issuer.clients().find(id).client(), wanted))
                .map(id -> Urls.with(wanted, Map.of("state", request.get("state")))).orElse("");
        Optional<Browser.SignedIn> person = browser.namedByCookie();
        Optional<Session> hinted = hint.map(Claims::sessionOf);
        if (person.isPresent() && hinted.filter(session -> session.subjectId().equals(person.get().user().id())
                && session.number() == person.get().session().number()).isEmpty()) {
            String farewell = issuer.cipher().seal(new Farewell(url, issuer.clock().epochMillis() + Flow.LIFETIME_MILLIS));
            String whom = browser.signedIn().map(proven -> Authorizations.nameOf(proven.user())).orElse("you");
            return visits.page("Sign out?").text("This signs " + whom + " out of all applications here.")
                    .ownForm(SIGN_OUT, browser, Map.of("farewell", farewell))
                    .submit("Sign out").reply(200);
        }
        hinted.ifPresent(issuer.sites()::end);
        return signOut(browser, person, url);
    }

    WebReply signOut(Browser browser) {
        return signOut(browser, browser.namedByCookie(),
                issuer.cipher().open(Farewell.class, browser.request().get("farewell")).map(Farewell::url).orElse(""));
    }

    private WebReply signOut(Browser browser, Optional<Browser.SignedIn> person, String url) {
        person.ifPresent(known -> {
            issuer.sites().end(known.session());
            issuer.trail().changed(browser.request(), known.user().text(), "signed out");
            browser.signOut();
        });
        return !url.isEmpty() ? WebReply.redirect(url)
                : visits.page("You are signed out").link("Sign in again", Authorizations.ACCOUNT).reply(200);
    }
}
