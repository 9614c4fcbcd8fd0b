package io.lazuli.gateway;

import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.http.RequestTarget;
import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.gateway.routing.ServedRole;
import io.lazuli.net.listen.PortSecurity;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebRoleInfo;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the gateway says when no instance answers. Errors of roles and names of other deployments appear in development only. */
final class Pages {

    static final Page TOO_MANY_CONNECTIONS =
            Page.error(HttpResponseStatus.SERVICE_UNAVAILABLE, "The gateway is busy: it has too many connections.");
    static final Page CLIENT_TOO_SLOW = Page.error(HttpResponseStatus.REQUEST_TIMEOUT, "The request did not arrive in time.");
    static final Page INVALID_CHUNK = Page.error(HttpResponseStatus.BAD_REQUEST, "The chunks of the body are not valid HTTP.");
    static final Page STOPPED = Page.error(HttpResponseStatus.SERVICE_UNAVAILABLE, "This gateway has stopped.");
    static final Page NO_SIGN_IN = Page.error(HttpResponseStatus.SERVICE_UNAVAILABLE, "The sign-in cannot be checked now.");
    static final Page WRONG_NETWORK = Page.error(HttpResponseStatus.FORBIDDEN, "This role takes no requests from your network.");
    static final Page TOO_MANY_REQUESTS =
            Page.error(HttpResponseStatus.TOO_MANY_REQUESTS, "Your address has sent too many requests. Try again later.");
    static final Page MAINTENANCE =
            Page.error(HttpResponseStatus.SERVICE_UNAVAILABLE, "This site is down for maintenance.").with("Retry-After", "60");
    static final Page OUTCOME_UNKNOWN = Page.error(HttpResponseStatus.GATEWAY_TIMEOUT, "Outcome unknown: the application got the"
            + " request, but the cloud cannot confirm that its writes are stored. Check the result before you repeat it.");
    static final Page CANNOT_STORE = Page.error(HttpResponseStatus.SERVICE_UNAVAILABLE,
            "The cloud cannot store the application's writes now, so it has not passed the request on.").with("Retry-After", "5");
    static final Page NO_PRIVATE_ROLE = Page.error(HttpResponseStatus.NOT_FOUND, "No web role has this private name.");

    private static final String READY_PATH = "/ready";
    private static final String MAJORITY_PATH = "/ready/majority";
    private static final String CHALLENGES_PATH = "/.well-known/acme-challenge/";
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9_-]+");
    private static final int MAX_LISTED = 100;

    private final GatewayLocation location;
    private final PortSecurity security;
    private final Supplier<Optional<String>> obstacle;
    private final BooleanSupplier majority;

    Pages(GatewayLocation location, PortSecurity security, Supplier<Optional<String>> obstacle, BooleanSupplier majority) {
        this.majority = majority;
        this.location = location;
        this.security = security;
        this.obstacle = obstacle;
    }

    /**
     * What a request without TLS gets instead of its usual answer, if anything. A challenge that the cloud does not answer goes
     * to the role, which may order certificates itself.
     *
     * @param match null if no role takes the request
     */
    Optional<Page> ofPlainRequest(RequestHead request, boolean requiresTls, RouteTable.Match match) {
        RequestTarget target = request.target();
        String path = target.path();
        String token = challengeToken(request);
        if (!token.isEmpty()) {
            return security.certificates().flatMap(certificates -> certificates.answerChallenge(target.host(), token))
                    .map(answer -> new Page(HttpResponseStatus.OK, answer));
        }
        boolean open = match == null && (isProbe(path) || path.equals(RouteTable.IDENTITY_PATH));
        if (!requiresTls || open) {
            return Optional.empty();
        }
        boolean raw = match != null && match.role().instances().stream().anyMatch(WebInstance::rawTarget);
        // One port speaks both. Only HTTP's own port has a counterpart.
        return Optional.of(Page.redirect(
                "https://" + target.authority().replaceFirst(":80$", "") + (raw ? target.rawBelow("") : target.below(""))));
    }

    private static boolean isProbe(String path) {
        return path.equals(READY_PATH) || path.equals(MAJORITY_PATH);
    }

    /**
     * For a request to a name of the cloud itself, at the ports 80 and 443. With HTTPS the connection was made for another name,
     * and after 421 the client connects anew (RFC 9110, 15.5.20).
     *
     * @param served whether the service of that name answers at port 443
     */
    Page ofCloudName(RequestHead request, boolean served, boolean https) {
        RequestTarget target = request.target();
        if (!served) {
            return Page.error(HttpResponseStatus.NOT_FOUND, "The cloud does not serve " + target.host() + " at this port.");
        }
        if (https) {
            return Page.error(HttpResponseStatus.MISDIRECTED_REQUEST, target.host() + " needs a TLS connection of its own.");
        }
        return ofPlainRequest(request, false, null)
                .orElseGet(() -> Page.redirect("https://" + target.host() + target.rawBelow("")));
    }

    /** Empty unless the request asks for a challenge of ACME. */
    static String challengeToken(RequestHead request) {
        String path = request.target().path();
        String token = path.startsWith(CHALLENGES_PATH) ? path.substring(CHALLENGES_PATH.length()) : "";
        return !token.isEmpty() && TOKEN.matcher(token).matches()
                && (request.method().equals(HttpMethod.GET) || request.isHead()) && !request.webSocket() ? token : "";
    }

    /** For a request that no role takes. */
    Page unrouted(RequestHead request, RouteTable table) {
        RequestTarget target = request.target();
        boolean own = table.namesGateway(target.host()) && (request.method().equals(HttpMethod.GET) || request.isHead());
        if (own && isProbe(target.path())) {
            boolean lacksMajority = target.path().equals(MAJORITY_PATH) && !majority.getAsBoolean();
            return obstacle.get().or(() -> Optional.of("this node reaches no majority").filter(any -> lacksMajority))
                    .map(cause -> new Page(HttpResponseStatus.SERVICE_UNAVAILABLE, "not ready: " + cause + "\n"))
                    .orElseGet(() -> new Page(HttpResponseStatus.OK, "ready\n"));
        }
        if (own && target.path().equals(RouteTable.IDENTITY_PATH)) {
            return new Page(HttpResponseStatus.OK, location.processId() + " " + location.node());
        }
        String text = "No web role has the address " + target.host() + RequestLog.printable(target.path());
        return Page.error(HttpResponseStatus.NOT_FOUND, location.development() ? text + "\n\n" + deployed(table, target) : text);
    }

    private String deployed(RouteTable table, RequestTarget target) {
        String port = target.port().isEmpty() ? "" : ":" + target.port();
        List<String> lines = new ArrayList<>();
        for (WebRoleInfo role : table.roles().stream().flatMap(WebRoleInfo::andEndpoints).toList()) {
            for (Route route : role.allRoutes(location.cloudDomain())) {
                lines.add(role.deployment() + "/" + role.role() + "  " + security.mode().scheme() + "://" + route.host() + port
                        + route.pathPrefix());
            }
        }
        return lines.isEmpty() ? "No web role is deployed." : "Deployed:\n" + listed(lines);
    }

    Page unavailable(ServedRole role) {
        return unavailable(role, whyUnavailable(role));
    }

    /** The states of instances say more than that time has run out. */
    Page notHeld(ServedRole role, HoldRefusal reason) {
        if (reason == HoldRefusal.TIMEOUT && role.info().gapMillis() > 0 && !role.info().problem().isEmpty()) {
            return unavailable(role, "waits for a node that can run it");
        }
        return reason == HoldRefusal.TIMEOUT && !role.instances().isEmpty() ? unavailable(role)
                : unavailable(role, reason.explanation());
    }

    private Page unavailable(ServedRole role, String why) {
        String text = subject(role) + " " + why + ".";
        if (location.development()) {
            List<String> lines = new ArrayList<>();
            if (!role.info().problem().isEmpty()) {
                lines.add(role.info().problem());
            }
            role.instances().stream().sorted(Comparator.comparing(WebInstance::key)).forEach(instance ->
                    lines.add((instance.key() + "  " + instance.state().word() + "  " + instance.lastError()).strip()));
            text += (lines.isEmpty() ? "" : "\n\n" + listed(lines)) + hint(role);
        }
        return Page.error(HttpResponseStatus.SERVICE_UNAVAILABLE, text);
    }

    private static String whyUnavailable(ServedRole role) {
        if (!role.ready().isEmpty()) {
            return "has no instance that accepts connections";
        }
        return role.instances().isEmpty() ? "has no running instance" : role.instances().stream()
                .map(WebInstance::state).distinct().sorted().map(InstanceState::word)
                .collect(Collectors.joining(" or ", "has no ready instance. Its instances are ", ""));
    }

    /** @param what the role did, such as "did not answer in time" */
    Page failed(HttpResponseStatus status, ServedRole role, String what) {
        return Page.error(status, subject(role) + " " + what + "." + (location.development() ? hint(role) : ""));
    }

    private static String subject(ServedRole role) {
        return "The role " + role.info().role() + " of " + role.info().deployment();
    }

    private static String hint(ServedRole role) {
        return "\n\nSee 'lazuli ps' and 'lazuli logs " + role.info().deployment() + "'.";
    }

    private static String listed(List<String> lines) {
        String shown = lines.stream().limit(MAX_LISTED).collect(Collectors.joining("\n  ", "  ", ""));
        return lines.size() <= MAX_LISTED ? shown : shown + "\n  and " + (lines.size() - MAX_LISTED) + " more";
    }
}
