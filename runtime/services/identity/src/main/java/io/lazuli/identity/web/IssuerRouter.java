package io.lazuli.identity.web;

import io.lazuli.identity.credential.Credentials;
import io.lazuli.identity.directory.FencedRows;
import io.lazuli.identity.directory.Urls;
import io.lazuli.identity.invite.InvitationLink;
import io.lazuli.identity.mail.ResetMails;
import io.lazuli.identity.token.IdentityExecutor;
import io.lazuli.identity.token.IssuerAddress;
import io.lazuli.identity.token.SiteSignIn;
import io.lazuli.kernel.Failures;
import io.lazuli.security.identity.IdentityException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Leads each request to its endpoint or page, and answers failures in the form that its sender reads. It blocks. */
final class IssuerRouter {

    /** Of Entra, of AD FS, and the older ones of Entra, to which the challenges of storage point. */
    private static final Pattern OF_TENANT = Pattern.compile(
            "/([^/]+)/(?:(?:v2\\.0/)?\\.well-known/(openid-configuration)"
            + "|discovery/(?:v2\\.0/)?(keys)|oauth2/(?:v2\\.0/)?([a-z]+))/?");
    /** Clients that are not told a tenant use these. */
    private static final Set<String> ANY_TENANT = Set.of("common", "organizations");
    private static final Map<String, String> ASSETS = Map.of("/assets/style.css", "text/css", "/assets/icon.svg", "image/svg+xml",
            "/assets/send.js", "text/javascript", "/assets/own-form.js", "text/javascript",
            "/assets/passkey.js", "text/javascript", "/assets/copy.js", "text/javascript");
    /** Takes a browser's proof, and goes on with the GET that has needed it. */
    private static final String RESUME = "/signin/resume";

    private final Issuer issuer;
    private final TokenEndpoints endpoints;
    private final Authorizations visits;
    private final AccountPages account;
    private final Map<String, Function<Browser, WebReply>> pages = new HashMap<>();
    private final Map<String, Function<Browser, WebReply>> forms = new HashMap<>();

    IssuerRouter(Issuer issuer) {
        this.issuer = issuer;
        this.endpoints = new TokenEndpoints(issuer);
        this.visits = new Authorizations(issuer, this::page);
        this.account = new AccountPages(issuer, visits);
        LocalSignIn local = new LocalSignIn(issuer, visits);
        OutsideSignIn outside = new OutsideSignIn(issuer, visits);
        DrivePages drives = new DrivePages(issuer, visits);
        pages.put(DrivePages.PATH, drives::show);
        forms.putAll(Map.of(DrivePages.PATH, drives::add, DrivePages.REVOKE, drives::revoke));
        ResetPages resets = new ResetPages(issuer, visits, local);
        pages.putAll(Map.of(ResetPages.PATH, resets::ask, ResetMails.LINK_PATH, resets::openLink));
        forms.putAll(Map.of(ResetPages.PATH, resets::request, ResetPages.BACK, resets::back));
        local.addFactorsTo(pages, forms);
        pages.putAll(Map.of("/", browser -> WebReply.redirect(Authorizations.ACCOUNT), Authorizations.ACCOUNT, account::account,
                SiteSignIn.PATH, visits::site, Credentials.LINK_PATH, local::invitation, DeviceCodes.PATH, visits::device,
                OutsideSignIn.LEAVE, outside::leave, IssuerAddress.CALLBACK, outside::comeBack));
        forms.putAll(Map.of(SiteSignIn.PATH, local::password,
                LocalSignIn.NEW_PASSWORD, local::changePassword, Credentials.LINK_PATH, local::acceptInvitation,
                DeviceCodes.PATH, visits::enterDeviceCode, Authorizations.CONFIRM, visits::confirmDevice,
                AccountPages.SIGN_OUT, account::signOut, RESUME, this::resume));
        addInvitations(new InvitePages(issuer, visits), new JoinPages(issuer, visits, local));
    }

    private void addInvitations(InvitePages invite, JoinPages join) {
        pages.putAll(Map.of(SiteSignIn.INVITE_PATH, invite::ask, InvitationLink.PATH, join::show));
        forms.putAll(Map.of(SiteSignIn.INVITE_PATH, invite::send, InvitationLink.PATH, join::accept,
                JoinPages.NEW_ACCOUNT, join::createAccount));
    }

    WebReply handle(WebRequest request) {
        Matcher parts = OF_TENANT.matcher(request.path());
        if (parts.matches()) {
            String tenant = parts.group(1).toLowerCase(Locale.ROOT);
            if (!tenant.equals(IssuerAddress.ADFS) && !tenant.equals(issuer.address().tenant()) && !ANY_TENANT.contains(tenant)) {
                throw new OAuthException(400, "invalid_tenant",
                        "the tenant of this cloud is " + issuer.address().tenant() + ", or adfs");
            }
            String endpoint = Stream.of(2, 3, 4).map(parts::group).filter(Objects::nonNull).findFirst().orElseThrow();
            return ofTenant(request, endpoint, tenant.equals(IssuerAddress.ADFS));
        }
        boolean post = request.method().equals("POST");
        if (!post && ASSETS.containsKey(request.path())) {
            return asset(request.path());
        }
        if (!post) {
            return show(request);
        }
        Function<Browser, WebReply> handler = Optional.ofNullable(forms.get(request.path())).orElseThrow(IssuerRouter::notFound);
        return inBrowser(request, browser -> {
            browser.requireOwnForm();
            return handler.apply(browser);
        });
    }

    private Function<Browser, WebReply> pageAt(String path) {
        Matcher parts = OF_TENANT.matcher(path);
        if (!parts.matches()) {
            return Optional.ofNullable(pages.get(path.startsWith(IssuerAddress.CALLBACK) ? IssuerAddress.CALLBACK : path))
                    .orElseThrow(IssuerRouter::notFound);
        }
        return switch (String.valueOf(parts.group(4))) {
            case "authorize" -> visits::authorize;
            case "logout" -> account::endSession;
            default -> throw notFound();
        };
    }

    /** A GET has no proof. If it needs one, a page fetches it first. That page decides nothing, so it may be in a frame. */
    private WebReply show(WebRequest request) {
        Function<Browser, WebReply> handler = pageAt(request.path());
        Optional<String> moved = isOfBrowser(request.header("accept")) ? pagesFor(request.origin()) : Optional.empty();
        if (moved.isPresent()) {
            return WebReply.redirect(Urls.with(moved.get() + request.path(), request.parameters())).allowingFrames();
        }
        return inBrowser(request, browser -> !isOfBrowser(request.header("accept")) || !needsProof(browser)
                ? handler.apply(browser)
                : visits.page("One moment")
                        .ownForm(RESUME, browser, Map.of("path", request.path(), "query", Urls.form(request.parameters())))
                        .submit("Continue").sendingAtOnce().reply(200).allowingFrames());
    }

    /** The origin to which a browser must go from this one, because passkeys work only there. */
    private Optional<String> pagesFor(String origin) {
        IssuerAddress address = issuer.address();
        return origin.equals(address.url()) ? issuer.passkeys().movedOrigin()
                : address.otherOrigin().filter(origin::equalsIgnoreCase).map(other -> address.url());
    }

    private static boolean needsProof(Browser browser) {
        String path = browser.request().path();
        return path.startsWith(IssuerAddress.CALLBACK) ? browser.guardsSessions()
                : (path.startsWith(Authorizations.ACCOUNT) || path.equals(SiteSignIn.PATH) || OF_TENANT.matcher(path).matches())
                        && browser.hasGuardedSession();
    }

    private WebReply resume(Browser browser) {
        browser.resume(browser.request().get("path"), browser.request().get("query"));
        return page(browser);
    }

    private WebReply page(Browser browser) {
        return pageAt(browser.request().path()).apply(browser);
    }

    /** Java's HttpURLConnection names HTML in its default too, but not XHTML. */
    private static boolean isOfBrowser(String accept) {
        return accept.contains("application/xhtml+xml");
    }

    private WebReply ofTenant(WebRequest request, String endpoint, boolean adfs) {
        if (List.of("token", "devicecode", "revoke").contains(endpoint) && !request.method().equals("POST")) {
            throw new OAuthException(405, "invalid_request", "this endpoint takes only POST");
        }
        return switch (endpoint) {
            case "openid-configuration" -> endpoints.discovery(request, adfs);
            case "keys" -> endpoints.keys();
            case "token" -> endpoints.token(request, adfs);
            case "devicecode" -> endpoints.deviceCode(request);
            case "revoke" -> endpoints.revoke(request);
            case "userinfo" -> endpoints.userInfo(request);
            // A POST from another site comes without the cookies, and the GET after it comes with them.
            case "authorize", "logout" -> request.method().equals("POST")
                    ? WebReply.redirect(Urls.with(request.path(), request.parameters()))
                    : show(request);
            default -> throw notFound();
        };
    }

    private WebReply inBrowser(WebRequest request, Function<Browser, WebReply> handler) {
        Browser browser = new Browser(issuer, request);
        return browser.withCookies(handler.apply(browser));
    }

    /** A page for a browser, and JSON for a program. */
    WebReply failed(Throwable failure, String accept) {
        OAuthException error = switch (Failures.cause(failure)) {
            case OAuthException known -> known;
            case IdentityException refused when refused.reason() == IdentityException.Reason.REFUSED ->
                    OAuthException.invalidGrant(refused.getMessage());
            default -> new OAuthException(503, "temporarily_unavailable", IdentityExecutor.explained(failure).getMessage());
        };
        WebReply reply = !isOfBrowser(accept) ? WebReply.json(error.status(), error.fields())
                : visits.page(error.status() == 503 ? "Try again in a moment" : "That did not work").problem(error.getMessage())
                        .reply(error.status() == 401 ? 400 : error.status());
        return error.status() == 503 || error.status() == 429 ? reply.with("Retry-After", "2") : reply;
    }

    private static OAuthException notFound() {
        return new OAuthException(404, "invalid_request", "there is nothing at this address");
    }

    private static WebReply asset(String path) {
        try (InputStream file = IssuerRouter.class.getResourceAsStream(path.substring(1))) {
            return WebReply.of(200, ASSETS.get(path), FencedRows.text(file.readAllBytes())).with("Cache-Control", "max-age=3600");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
