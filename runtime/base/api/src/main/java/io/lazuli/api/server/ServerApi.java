package io.lazuli.api.server;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiException;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Permission;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;

/** The endpoints of the server itself: sign-in, the console, and what it passes on. */
public final class ServerApi {

    public static final Endpoint<Empty, Session> SESSION = Endpoint.get(
            "/session", Permission.NONE, Empty.class, Session.class, "Tells whether the caller must sign in, and has");
    public static final Endpoint<SignIn, Session> SIGN_IN = Endpoint.post(
            "/session", Permission.NONE, SignIn.class, Session.class, "Takes a token, and sets the cookie of a session");
    public static final Endpoint<Empty, Session> SIGN_OUT = Endpoint.delete(
            "/session", Permission.NONE, Empty.class, Session.class, "Ends a session for good, and removes its cookie");
    public static final Endpoint<BeginSignIn, Address> BEGIN_SIGN_IN = Endpoint.post(
            "/session/issuer", Permission.NONE, BeginSignIn.class, Address.class,
            "Tells the console where its user signs in at the issuer");
    public static final Endpoint<FinishSignIn, Address> FINISH_SIGN_IN = Endpoint.put(
            "/session/issuer", Permission.NONE, FinishSignIn.class, Address.class,
            "Takes the issuer's code, sets the cookie of a session, and tells where the sign-in began");
    public static final Endpoint<Empty, Address> CONSOLE_LINK = Endpoint.post(
            "/session/link", Permission.NONE, Empty.class, Address.class,
            "Gives the console's address. For the admin token it signs a browser in, once and within two minutes");
    public static final Endpoint<NewTicket, Ticket> TICKET = Endpoint.post(
            "/session/ticket", Permission.NONE, NewTicket.class, Ticket.class,
            "Gives what stands for the secret of a session in a GET of one path at this node, for a minute");
    public static final Endpoint<Empty, byte[]> LIVE = Endpoint.get(
            "/live", Permission.READ, Empty.class, byte[].class,
            "Sends the state of the cloud every two seconds, as server-sent events").by(Endpoint.Transport.EVENTS)
            .on(Target.ANY);
    public static final Endpoint<Empty, JsonNode> OPENAPI = Endpoint.get(
            "/openapi.json", Permission.READ, Empty.class, JsonNode.class, "Describes this API in OpenAPI 3.1").on(Target.ANY);
    /** {@code lazuli.metrics.token} opens it too, and nothing else. */
    public static final Endpoint<Empty, byte[]> METRICS = Endpoint.get(
            "/metrics", Permission.READ, Empty.class, byte[].class,
            "Shows this node's metrics in the text format of Prometheus").by(Endpoint.Transport.OPAQUE).atRoot().on(Target.ANY);
    public static final Endpoint<Empty, byte[]> HOME = Endpoint.get(
            "/", Permission.NONE, Empty.class, byte[].class, "Serves the page of the console")
            .by(Endpoint.Transport.OPAQUE).atRoot();
    public static final Endpoint<OfFile, byte[]> CONSOLE = Endpoint.get(
            "/console/{file}", Permission.NONE, OfFile.class, byte[].class, "Serves a file of the console or the manual")
            .by(Endpoint.Transport.OPAQUE).atRoot();
    public static final Endpoint<OfStorage, byte[]> READ_STORAGE = storage(
            "GET", Permission.OPERATE, "Signs a request of Azure Storage with the account's key, and passes it on; so also HEAD");
    public static final Endpoint<OfStorage, byte[]> WRITE_STORAGE = storage(
            "PUT", Permission.OPERATE, "Does the same for a request that changes something, by any other method too");

    /** How the name of the console's session cookie begins, in every cloud. Gateways keep it away from roles. */
    public static final String COOKIE_PREFIX = "lazuli-console-";

    /** In the answer to a sign-in, the part of the session that its cookie lacks. Each request of that session sends it back. */
    public static final String SECRET_HEADER = "Lazuli-Session-Secret";
    /** The parameter of a {@link Ticket}. */
    public static final String TICKET_PARAMETER = "lazuli-ticket";

    private ServerApi() {}

    private static Endpoint<OfStorage, byte[]> storage(String method, Permission permission, String summary) {
        return Endpoint.of(method, "/storage/{account}/{service}/{rest}", permission, OfStorage.class, byte[].class, summary)
                .revealing(Reveals.DATA).by(Endpoint.Transport.OPAQUE).on(Target.ACCOUNT);
    }

    public record Session(boolean signInRequired, boolean signedIn) {}

    public record SignIn(@InBody Token token) {}

    public record Token(String token) {

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        public static Token read(JsonNode body) {
            if (!body.path("token").isTextual()) {
                throw ApiException.invalid("the body should be {\"token\": \"the admin token\"}");
            }
            return new Token(body.get("token").textValue());
        }

        /** Without the token. */
        @Override
        public String toString() {
            return "Token[]";
        }
    }

    public record BeginSignIn(@InBody(optional = true) Departure departure) {}

    /** @param view the part of the console's address from {@code #} on */
    public record Departure(String view) {}

    public record FinishSignIn(@InBody Code code) {}

    public record Code(String code) {

        /** Without the code. */
        @Override
        public String toString() {
            return "Code[]";
        }
    }

    /** Where the browser goes next. */
    public record Address(String url) {}

    public record NewTicket(@InBody TicketUse use) {}

    /** @param path as in the request line, without the query */
    public record TicketUse(String path) {}

    public record Ticket(String ticket) {

        /** Without the ticket. */
        @Override
        public String toString() {
            return "Ticket[]";
        }
    }

    public record OfFile(@InPath("May have slashes") String file) {}

    public record OfStorage(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath("blob, queue or table") String service,
            @InPath("The path below the account; may have slashes") String rest) {}
}
