package io.lazuli.servlet.session;

import io.lazuli.net.client.HttpClients;
import io.lazuli.net.client.Trust;
import io.lazuli.security.identity.Audiences;
import io.lazuli.storage.client.RoleCredential;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks the node for the deployment's token for storage, as Azure's SDKs do for a managed identity. */
record NodeTokens(String endpoint, String secret) implements RoleCredential.Tokens {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Pattern TOKEN = Pattern.compile("\"access_token\":\"([^\"]+)\"");

    /** It is rare, so no connection is kept. A proxy of the application must not see the secret. */
    @Override
    public String fetch() throws IOException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(endpoint + "?resource=" + Audiences.STORAGE))
                .header("X-IDENTITY-HEADER", secret).timeout(TIMEOUT).build();
        try (HttpClient http =
                HttpClients.blocking(List.of(endpoint), Trust.PUBLIC_ROOTS).proxy(HttpClient.Builder.NO_PROXY).build()) {
            String answer = http.send(request, HttpResponse.BodyHandlers.ofString()).body();
            Matcher token = TOKEN.matcher(answer);
            if (!token.find()) {
                throw new IOException("the node gives no token: " + answer);
            }
            return token.group(1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a token");
        }
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return "NodeTokens[" + endpoint + "]";
    }
}
