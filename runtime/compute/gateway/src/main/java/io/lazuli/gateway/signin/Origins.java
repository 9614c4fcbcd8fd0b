package io.lazuli.gateway.signin;

import io.lazuli.gateway.http.RequestTarget;
import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.security.identity.BrowserSignIn;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.Optional;
import java.util.Set;

/**
 * Tells under which addresses browsers sign in. The issuer sends a code to the origin that a request names, and anybody can
 * forge a {@code Host}. So an origin counts only if nobody but the cloud's gateways can be listening there.
 *
 * @param ports beside the usual one of a scheme
 */
public record Origins(Set<String> ports, boolean requiresTls, boolean development) {

    /** @param refusal why browsers cannot sign in here, as a sentence; empty if they can */
    public record Origin(boolean https, String host, String port, String refusal) {

        boolean takesBrowsers() {
            return refusal.isEmpty();
        }

        /** As browsers write it. */
        String text() {
            return (https ? "https://" : "http://") + host + (port.isEmpty() ? "" : ":" + port);
        }

        /**
         * A path of this origin, if the address is one or names this origin. Redirects put the origin before it, so that no
         * spelling can lead elsewhere.
         */
        Optional<String> pathOf(String address) {
            String own = text();
            boolean absolute = address.regionMatches(true, 0, own, 0, own.length());
            String path = absolute ? address.substring(own.length()) : address;
            return Optional.of(Escapes.asAddress(path.isEmpty() ? "/" : path)).filter(escaped -> escaped.startsWith("/")
                    && !escaped.startsWith("//") && escaped.length() <= BrowserSignIn.MAX_RETURN_LENGTH);
        }
    }

    /** At a private name the host does not choose the role, so it may be that of another application. */
    public Origin ofPrivateName(RequestTarget target) {
        return new Origin(false, target.host(), target.port(), "Browsers cannot sign in at a private name. Send a token.");
    }

    /**
     * @param target which a role takes
     * @param localClient whether the client runs on the gateway's machine, and is no proxy
     */
    public Origin of(RequestTarget target, RouteTable table, boolean https, boolean localClient) {
        String port = target.port().equals(https ? "443" : "80") ? "" : target.port();
        String host = target.host();
        String refusal = "";
        if (table.namesGateway(host)) {
            refusal = "All applications share this address. Open the application under its own name.";
        } else if (!port.isEmpty() && !ports.contains(port)) {
            refusal = "The port " + port + " is not one of this gateway. An operator can add it to lazuli.gateway.public-ports.";
        } else if (requiresTls && !https) {
            refusal = "This cloud requires HTTPS.";
        } else if (!development && !localClient && ("." + host).endsWith("." + WebRoleInfo.LOCAL_DOMAIN)) {
            refusal = "This name leads to your own machine. Open the application under its public name.";
        }
        return new Origin(https, host, port, refusal);
    }
}
