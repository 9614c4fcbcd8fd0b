package io.lazuli.cli.invite;

import io.lazuli.api.ApiJson;
import io.lazuli.api.Endpoint;
import io.lazuli.api.ErrorReply;
import io.lazuli.api.fleet.JoinApi;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.certificate.JoinToken;
import io.lazuli.net.certificate.KeyProof;
import io.lazuli.net.client.HttpClients;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.KeyPair;
import java.time.Duration;

/**
 * The requests of an invited machine. Nothing is sent before the other end has proved to be a node of the token's cloud. Calls
 * throw an {@link IOException} if that node cannot serve, so another may, and a {@link CliException} if the cloud refuses.
 */
public final class JoinClient {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);

    private final JoinApi.JoinProof proof;
    private final HttpClient client;

    /** @param keys the EC key of the new node */
    public JoinClient(JoinToken token, KeyPair keys) {
        proof = new JoinApi.JoinProof(
                token.secret(), KeyProof.text(keys.getPublic()), KeyProof.sign(token.secret(), keys.getPrivate()));
        client = HttpClients.pinned(token.pin()).connectTimeout(CONNECT_TIMEOUT).build();
    }

    public JoinApi.JoinProof proof() {
        return proof;
    }

    public JoinApi.JoinFacts check(HostPort node, JoinApi.Applicant applicant) throws IOException {
        return call(node, JoinApi.CHECK, new JoinApi.CheckJoin(applicant));
    }

    public JoinApi.Admission admit(HostPort node, JoinApi.Applicant applicant) throws IOException {
        return call(node, JoinApi.ADMIT, new JoinApi.Join(applicant));
    }

    private <Q extends Record, R> R call(HostPort node, Endpoint<Q, R> endpoint, Q request) throws IOException {
        HttpResponse<byte[]> response;
        try {
            // For a host name the JDK would ask for that name's certificate, which may be the operator's own.
            String address = InetAddress.getByName(node.host()).getHostAddress();
            URI uri = new URI("https", null, address, node.port(), endpoint.path(), null, null);
            response = client.send(HttpRequest.newBuilder(uri).timeout(REQUEST_TIMEOUT).header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofByteArray(endpoint.body(request).orElseThrow())).build(),
                    HttpResponse.BodyHandlers.ofByteArray());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException("interrupted");
        } catch (ConnectException e) {
            throw new IOException("it refuses the connection, or there is no route to it", e);
        } catch (URISyntaxException e) {
            throw new IOException(node + " is no address", e);
        }
        if (response.statusCode() == 200) {
            return ApiJson.read(response.body(), endpoint.reply());
        }
        String message = ApiJson.read(response.body(), ErrorReply.class).error().message();
        if (response.statusCode() >= 500 || response.statusCode() == 429) {
            throw new IOException(message);
        }
        throw new CliException(message);
    }
}
