package io.lazuli.admin.access;

import io.lazuli.admin.settings.AdminPort;
import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Permission;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.SettingsException;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/**
 * Who may use the API. With a token: whoever has it, and the console with a session. Without: programs on this machine, so
 * the API is bound to loopback alone. What a web page of somebody else makes a browser send is refused in both cases.
 */
public final class AdminAccess {

    private final BearerTokens tokens;
    private final AdminPort port;
    private final Optional<Sessions> sessions;

    /** Without sessions. Each of the tokens is enough. */
    public AdminAccess(List<String> tokens, AdminPort port, Clock clock) {
        this.tokens = new BearerTokens(tokens, port, clock);
        this.port = port;
        this.sessions = Optional.empty();
    }

    public AdminAccess(Optional<String> token, AdminPort port, ConsoleSetup console) {
        this.tokens = new BearerTokens(token.stream().toList(), port, console.clock());
        this.port = port;
        this.sessions = token.map(secret -> new Sessions(secret, console.cloudName(), console.clock()));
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

    /**
     * The one check of every route.
     *
     * @throws ApiException 401 or 403 if the request lacks the permission
     */
    public void check(HttpServerRequest request, Permission needed) {
        if (needed != Permission.NONE && !permissionOf(request).includes(needed)) {
            throw new ApiException(403, "Forbidden", "this request needs the permission '" + ApiJson.word(needed) + "'");
        }
    }

    /** There is one token, and it has all permissions. So has whoever needs none. */
    private Permission permissionOf(HttpServerRequest request) {
        if (hasToken(request)) {
            return Permission.OWN;
        }
        if (tokens.exist() && !hasSession(request)) {
            throw new ApiException(401, "Unauthorized", "the cloud needs the token that lazuli.admin.token of its nodes"
                    + " names: give it with --token, or as the header 'Authorization: Bearer TOKEN'");
        }
        checkOrigin(request);
        if (tokens.exist() && !request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD)) {
            ConsoleOrigin.require(request);
        }
        return Permission.OWN;
    }

    /** @throws ApiException 403 if there is a sign that a page of another origin has caused this request */
    public void checkOrigin(HttpServerRequest request) {
        checkHost(request);
        ConsoleOrigin.refuseOtherSites(request);
        if (tokens.exist() && request.headers().contains(HttpHeaders.ORIGIN)) {
            ConsoleOrigin.require(request);
        }
    }

    /** Empty if there is no sign-in. */
    Optional<Sessions> sessions() {
        return sessions;
    }

    boolean hasSession(HttpServerRequest request) {
        return sessions.isPresent() && sessions.get().isSignedIn(request.headers().getAll(HttpHeaders.COOKIE));
    }

    boolean hasToken(HttpServerRequest request) {
        return tokens.isCarriedBy(request);
    }

    boolean isToken(String given) {
        return tokens.contains(given);
    }

    String clientOf(HttpServerRequest request) {
        return port.clientOf(request);
    }

    /** @throws ApiException 403 if there is no token and the request is not from this machine's own pages or programs */
    public void checkHost(HttpServerRequest request) {
        if (tokens.exist()) {
            return;
        }
        HostAndPort authority = request.authority();
        String origin = request.getHeader(HttpHeaders.ORIGIN);
        boolean foreign = origin != null && (authority == null || !origin.equals(request.scheme() + "://" + authority));
        if (foreign || authority == null || !isLocalName(authority.host())) {
            throw new ApiException(403, "Forbidden",
                    "the management API answers only programs on its own machine until lazuli.admin.token is set on the nodes");
        }
    }

    private static boolean isLocalName(String host) {
        return host.equals("localhost") || host.endsWith(".localhost") || host.equals("[::1]") || host.equals("::1")
                || host.matches("127(\\.[0-9]{1,3}){3}");
    }
}
