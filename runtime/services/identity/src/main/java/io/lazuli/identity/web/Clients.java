package io.lazuli.identity.web;

import io.lazuli.api.identity.IssuerApi;
import io.lazuli.identity.credential.StoredDigest;
import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.Fact.Client;
import io.lazuli.identity.directory.Fact.SessionValidity;
import io.lazuli.identity.directory.FencedRows;
import io.lazuli.identity.directory.Secret;
import io.lazuli.identity.directory.Urls;
import io.lazuli.identity.token.DirectoryLease;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.security.identity.Audiences;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;

/** Finds and authenticates the clients of requests. It blocks. */
record Clients(DirectoryLease lease, Clock clock) {

    static final Client COMMAND_LINE = new Client(IssuerApi.COMMAND_LINE_CLIENT, IssuerApi.COMMAND_LINE_CLIENT, false, List.of(),
            List.of(Audiences.MANAGEMENT, Audiences.STORAGE, Audiences.WORKFLOWS), 0, List.of());

    /** @param validity as it was before the secret was read */
    record Known(Client client, SessionValidity validity) {}

    /** @throws OAuthException if there is none, or if it is disabled */
    Known find(String id) {
        if (id.equals(COMMAND_LINE.id())) {
            return new Known(COMMAND_LINE, SessionValidity.first(id, 0));
        }
        Directory directory = Blocking.await(lease.newest()).directory();
        return directory.named(Client.class, id).map(client -> new Known(client, directory.validityOf(client.id())))
                .filter(known -> !known.validity().disabled())
                .orElseThrow(() -> unknown("there is no client with this id, or it is disabled"));
    }

    /** The secret comes by HTTP Basic or in the form. */
    Known authenticate(WebRequest request) {
        String[] given = request.authorization("Basic").map(Clients::basic)
                .orElse(new String[] {request.get("client_id"), request.get("client_secret")});
        Known known = find(given[0]);
        if (known.client().confidential() && !StoredDigest.admits(
                lease.rows().secret(Secret.CLIENT, known.client().id()), given[1].strip(), clock.epochMillis())) {
            throw unknown(given[1].isEmpty() ? "this client needs its secret; certificates and assertions are not supported"
                    : "the secret of the client is wrong, or has expired");
        }
        return known;
    }

    private static String[] basic(String encoded) {
        try {
            String[] parts = (FencedRows.text(Base64.getDecoder().decode(encoded)) + ":").split(":", 3);
            return new String[] {WebRequest.decoded(parts[0]), WebRequest.decoded(parts[1])};
        } catch (IllegalArgumentException e) {
            throw unknown("the header Authorization is no Base64");
        }
    }

    private static OAuthException unknown(String description) {
        return new OAuthException(401, "invalid_client", description);
    }

    /** The port of a native application's loopback address may be any (RFC 8252). */
    static boolean redirectsTo(Client client, String uri) {
        UnaryOperator<String> portless = text -> text.replaceFirst("^(http://[^/?:]+|http://\\[::1]):[0-9]{1,5}(?=[/?]|$)", "$1");
        return client.redirectUris().contains(uri)
                || !client.confidential() && Urls.parse(uri).filter(Urls::isPlainLoopback).isPresent()
                        && client.redirectUris().stream().map(portless).anyMatch(portless.apply(uri)::equals);
    }

    /** Nobody is asked for consent, so an owner of the cloud says what a client may do in a user's name. */
    static Scopes allowed(Client client, Scopes scopes) {
        String audience = scopes.audience();
        if (!audience.equals(Scopes.USERINFO) && !audience.equals(client.id()) && !client.resources().contains(audience)) {
            throw Scopes.invalid("the client '" + client.name() + "' may not act for users at " + audience
                    + "; add that to its resources");
        }
        return scopes;
    }
}
