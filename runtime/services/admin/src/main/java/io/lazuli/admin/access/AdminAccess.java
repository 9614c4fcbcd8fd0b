package io.lazuli.admin.access;

import io.lazuli.admin.settings.AdminPort;
import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.admin.tokens.AccessCopy;
import io.lazuli.admin.tokens.AccessTable;
import io.lazuli.admin.tokens.TokenCaller;
import io.lazuli.admin.tokens.TokenText;
import io.lazuli.api.ApiException;
import io.lazuli.api.Caller;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.LeasedCache;
import io.lazuli.kernel.SettingsException;
import io.lazuli.net.listen.TrustedProxies;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out who sends a request: the holder of the admin token, of a named one or of the issuer's, or the console with a session.
 * Without an admin token, a program on this machine that presents nothing owns the cloud, so the API is bound to loopback alone.
 * What a web page of somebody else makes a browser send is refused in all cases. For one event loop.
 */
public final class AdminAccess {

    private static final Logger LOG = LoggerFactory.getLogger(AdminAccess.class);

    private final Supplier<Optional<String>> adminToken;
    private final BearerTokens tokens;
    private final AdminPort port;
    private final Sessions sessions;
    private final IssuerCookies issuerCookies;
    private final SessionSecrets secrets;
    private final Logins logins;
    private final Authority authority;
    private final Clock clock;

    public AdminAccess(Supplier<Optional<String>> token, AdminPort port, ConsoleSetup console, Authority authority) {
        this.adminToken = token;
        this.tokens = new BearerTokens(() -> token.get().stream().toList(), port, console.clock());
        this.port = port;
        this.sessions = new Sessions(() -> token.get().orElse(""), console.cloudName(), console.clock());
        this.issuerCookies = new IssuerCookies(console.cloudName());
        this.secrets = new SessionSecrets(console.clock());
        this.logins = new Logins(authority.identities());
        this.authority = authority;
        this.clock = console.clock();
    }

    /** @throws SettingsException if the API must not be bound to this host with these settings */
    public static void checkBinding(AdminSettings settings, String host) {
        if (isLoopback(host)) {
            return;
        }
        if (settings.development()) {
            throw new SettingsException("lazuli.node.host",
                    "in development mode the management API is bound to a loopback address only, not to '" + host + "'");
        }
        if (settings.token().isEmpty()) {
            throw new SettingsException("lazuli.admin.token",
                    "must be set, since the management API is bound to '" + host + "', which other machines can reach");
        }
    }

    private static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            throw new SettingsException("lazuli.node.host", "'" + host + "' is no address of this machine");
        }
    }

    /**
     * Runs {@code go} at once, or later for an address that has sent many wrong tokens.
     *
     * @throws ApiException 429 if too many of its requests wait
     */
    public void pace(HttpServerRequest request, Runnable go) {
        tokens.pace(request, go);
    }

    /** @throws ApiException 401 if the request presents nothing that can be right, 403 if a foreign page has caused it */
    Credential credentialOf(HttpServerRequest request) {
        if (tokens.isCarriedBy(request)) {
            return Credential.Owner.TOKEN;
        }
        Optional<Credential> named = BearerTokens.presentedBy(request)
                .flatMap(token -> TokenText.isOfIssuer(token) ? Optional.of(new Credential.AccessToken(token)) : named(token));
        if (named.isPresent()) {
            return named.get();
        }
        Optional<Credential> session = sessionOf(request);
        if (tokens.exist() && session.isEmpty()) {
            throw unauthorized("the cloud needs the token that lazuli.admin.token of its nodes"
                    + " names: give it with --token, or as the header 'Authorization: Bearer TOKEN'");
        }
        checkOrigin(request);
        if (session.isEmpty()) {
            return Credential.Owner.LOOPBACK;
        }
        if (!request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD)) {
            ConsoleOrigin.require(request);
        }
        return session.get();
    }

    /**
     * Of a token that somebody signs in with.
     *
     * @throws ApiException 401 if it cannot be right
     */
    Credential credentialOf(String token) {
        if (tokens.contains(token)) {
            return Credential.Owner.TOKEN;
        }
        if (TokenText.isOfIssuer(token.strip())) {
            throw unauthorized("a token of the issuer begins no session; sign in with your account");
        }
        Optional<Credential> named = named(token.strip());
        if (named.isEmpty() && tokens.exist()) {
            throw unauthorized("this is not the token that lazuli.admin.token of the nodes names");
        }
        return named.orElse(Credential.Owner.LOOPBACK);
    }

    private static Optional<Credential> named(String token) {
        if (TokenText.isMeant(token) && !TokenText.isWhole(token)) {
            throw unauthorized("this token is not complete, or has wrong characters; copy it again");
        }
        return Optional.of(token).filter(TokenText::isMeant).map(whole -> new Credential.NamedToken(TokenText.hash(whole)));
    }

    /** Tells the visit too. Fails with 401, or with 503 if this node cannot tell. */
    Future<Caller> callerOf(Credential credential, AdminRequestContext requestContext) {
        Future<Caller> caller = switch (credential) {
            case Credential.Owner owner -> Future.succeededFuture(Caller.ADMIN);
            case Credential.NamedToken(String hash) -> holder(copy -> copy.withHash(hash), requestContext);
            case Credential.OfIssuer issued -> logins.callerOf(issued, requestContext, clock.epochMillis());
            case Credential.Session session -> callerIn(session, requestContext);
            case Credential.NamedCookies cookies -> verified(cookies).compose(
                    session -> callerIn(session.orElseThrow(AdminAccess::ended), requestContext));
        };
        return caller.map(found -> {
            requestContext.identified(credential, found);
            return found;
        });
    }

    /** Completes when {@link #callerOf} knows all grants that were acknowledged, or if the store does not answer. */
    Future<?> catchUp(AdminRequestContext requestContext) {
        return requestContext.login().<Future<?>>map(login -> OnLoop.of(login.newest())
                        .onFailure(failure ->
                                LOG.debug("no newer grants of {}", requestContext.principal(), failure)).otherwiseEmpty())
                .orElseGet(() -> OnLoop.of(authority.tokens().catchUp()));
    }

    /** The session of what {@link #sessionOf} has found. It may have ended. Fails with 503 if this node cannot tell. */
    Future<Optional<Credential.Session>> verified(Credential found) {
        if (!(found instanceof Credential.NamedCookies cookies)) {
            return Future.succeededFuture(Optional.of((Credential.Session) found));
        }
        return OnLoop.of(authority.tokens().leased(outageMillis -> true)).map(copy -> sessions.signed(cookies, copy))
                .compose(session -> session.isPresent() ? Future.succeededFuture(session)
                        : OnLoop.of(authority.tokens().newest()).map(copy -> sessions.signed(cookies, copy)));
    }

    private Future<Caller> holder(Function<AccessCopy, Optional<TokenCaller>> find, AdminRequestContext requestContext) {
        return OnLoop.of(authority.tokens().leased())
                .compose(copy -> find.apply(copy).isPresent() ? Future.succeededFuture(copy)
                        : OnLoop.of(authority.tokens().newest()))
                .map(copy -> {
                    TokenCaller holder = find.apply(copy)
                            .orElseThrow(() -> unauthorized("the cloud has no such token; it may have been revoked"));
                    requestContext.isFrom(holder.principal());
                    if (holder.token().hasEndedAt(clock.epochMillis())) {
                        throw unauthorized("the token '" + holder.token().name() + "' has expired at "
                                + Instant.ofEpochMilli(holder.token().expiresAtMillis()));
                    }
                    return holder;
                }).compose(logins::whileMakerIsActive);
    }

    private Future<Caller> callerIn(Credential.Session session, AdminRequestContext requestContext) {
        if (!session.tokenId().equals(AccessTable.ADMIN)) {
            return holder(copy -> unended(session, copy, requestContext).withId(session.tokenId()), requestContext);
        }
        requestContext.isFrom(Caller.ADMIN.principal());
        // Whoever signs in here during an outage must get in. Of any other session this node may miss the sign-out.
        long beganMillis = sessions.hasBegunHere(session) ? session.endMillis() - Sessions.LIFETIME_MILLIS : Long.MIN_VALUE;
        return OnLoop.of(authority.tokens().leased(outageMillis -> beganMillis > outageMillis - LeasedCache.MAX_AGE_MILLIS))
                .recover(failure -> Future.failedFuture(
                        unauthorized("this node cannot check your session while the cloud has no majority; sign in again")))
                .map(copy -> unended(session, copy, requestContext)).map(Caller.ADMIN);
    }

    private AccessCopy unended(Credential.Session session, AccessCopy copy, AdminRequestContext requestContext) {
        if (!sessions.isCurrent(session.endMillis())
                || authority.signOuts().hasEnded(copy, session.tokenId(), session.endMillis(), sessions.latestEndMillis())) {
            copy.withId(session.tokenId()).ifPresent(holder -> requestContext.isFrom(holder.principal()));
            throw ended();
        }
        return copy;
    }

    private static ApiException ended() {
        return unauthorized("this session has ended; sign in again");
    }

    private static ApiException unauthorized(String message) {
        return new ApiException(401, "Unauthorized", message);
    }

    /** Counts a token that was refused among the guesses of its address. */
    void refused(HttpServerRequest request) {
        tokens.refused(request);
    }

    /** @throws ApiException 403 if there is a sign that a page of another origin has caused this request */
    public void checkOrigin(HttpServerRequest request) {
        checkHost(request);
        ConsoleOrigin.refuseOtherSites(request);
        if (tokens.exist() && request.headers().contains(HttpHeaders.ORIGIN)) {
            ConsoleOrigin.require(request);
        }
    }

    /** Tells later whether the admin token is still the present one. */
    BooleanSupplier adminTokenLasts() {
        Optional<String> present = adminToken.get();
        return () -> adminToken.get().equals(present);
    }

    boolean hasAdminToken() {
        return tokens.exist();
    }

    boolean hasAdminTokenIn(HttpServerRequest request) {
        return tokens.isCarriedBy(request);
    }

    Sessions sessions() {
        return sessions;
    }

    IssuerCookies issuerCookies() {
        return issuerCookies;
    }

    SessionSecrets secrets() {
        return secrets;
    }

    AdminPort port() {
        return port;
    }

    Logins logins() {
        return logins;
    }

    Optional<Credential> sessionOf(HttpServerRequest request) {
        List<String> cookies = secrets.cookiesOf(request);
        return sessions.find(cookies).or(() -> issuerCookies.sessionOf(request, cookies));
    }

    /** Makes the browser forget what {@link #sessionOf} has found. */
    void removeCookie(RoutingContext context, Credential found) {
        boolean secure = ConsoleOrigin.of(context.request()).https();
        context.response().headers().add(HttpHeaders.SET_COOKIE,
                found instanceof Credential.IssuerCookie ? issuerCookies.end(secure) : sessions.end(found, secure));
    }

    /** Before a new session of this kind begins, which one of another kind would hide or outlast. */
    void removeOtherCookies(RoutingContext context, Class<? extends Credential> kind) {
        HttpServerRequest request = context.request();
        List<String> cookies = secrets.cookiesOf(request);
        Stream.of(sessions.find(cookies), issuerCookies.sessionOf(request, cookies))
                .flatMap(Optional::stream).filter(before -> !kind.isInstance(before))
                .forEach(before -> removeCookie(context, before));
    }

    String clientOf(HttpServerRequest request) {
        return port.clientOf(request);
    }

    /** @throws ApiException 403 if there is no token and the request is not from this machine's own pages or programs */
    public void checkHost(HttpServerRequest request) {
        if (!tokens.exist() && TrustedProxies.isFromSandbox(request)) {
            throw new ApiException(403, "Forbidden", "a role needs a token for the management API, such as that of its identity");
        }
        if (!tokens.exist() && (!ConsoleOrigin.isLocal(request) || port.isVisitor(request.remoteAddress().hostAddress()))) {
            throw new ApiException(403, "Forbidden",
                    "the management API answers only programs on its own machine until lazuli.admin.token is set on the nodes");
        }
    }
}
