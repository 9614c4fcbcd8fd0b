package io.lazuli.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.net.client.HttpClients;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Speaks OAuth with a cloud's issuer. Nodes may name different addresses, so one that is up is asked before each use. */
public record IssuerClient(AdminClient cloud, IssuerApi.Issuer issuer) {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int TOO_MANY_REQUESTS = 429;

    /** @throws CliException if no node answers, or if it has no issuer */
    public static IssuerClient of(AdminClient cloud) {
        try {
            return new IssuerClient(cloud, cloud.asStranger().call(IssuerApi.ISSUER));
        } catch (AdminException e) {
            // A node tells a stranger nothing of a path that it lacks.
            boolean unknown = e.status() == HttpURLConnection.HTTP_NOT_FOUND || e.status() == HttpURLConnection.HTTP_UNAUTHORIZED;
            throw new CliException(unknown ? "the node that has answered signs nobody in; upgrade all nodes first"
                    : e.getMessage());
        }
    }

    /** Whether secrets would cross a network unprotected. */
    public boolean isInClear() {
        return issuer.url().startsWith("http:") && !issuer.url().matches("http://(localhost|127[0-9.]+|\\[::1])([:/].*)?");
    }

    /**
     * @param endpoint {@code token}, {@code devicecode} or {@code revoke}
     * @throws AdminException if the issuer refuses; its code is OAuth's error
     * @throws CliException if the issuer cannot answer now
     */
    public JsonNode post(String endpoint, Map<String, String> form) {
        String body = form.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        HttpResponse<String> response = send(HttpRequest
                .newBuilder(URI.create(issuer.url() + "/" + issuer.tenantId() + "/oauth2/v2.0/" + endpoint)).timeout(TIMEOUT)
                .header("Content-Type", "application/x-www-form-urlencoded").POST(BodyPublishers.ofString(body)).build());
        JsonNode answer = AdminClient.parse(response.body());
        int status = response.statusCode();
        if (status == HttpURLConnection.HTTP_OK) {
            return answer;
        }
        String reason = answer.path("error_description").asText(answer.path("error").asText("HTTP status " + status));
        if (!answer.path("error").isTextual() || status == TOO_MANY_REQUESTS || status >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
            throw new CliException("the issuer at " + issuer.url() + " cannot serve now: " + reason);
        }
        throw new AdminException(status, answer.get("error").textValue(), reason);
    }

    private HttpResponse<String> send(HttpRequest request) {
        HttpClient http = HttpClients.blocking(List.of(issuer.url()), cloud.trust())
                .connectTimeout(AdminClient.HANDSHAKE_TIMEOUT).build();
        try {
            return http.send(request, BodyHandlers.ofString());
        } catch (IOException e) {
            throw new CliException("the issuer at " + issuer.url() + " does not answer: " + AdminClient.handshakeFailure(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException("interrupted");
        } finally {
            http.shutdownNow();
        }
    }
}
