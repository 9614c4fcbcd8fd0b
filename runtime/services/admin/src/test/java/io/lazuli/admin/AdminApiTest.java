package io.lazuli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.api.Permission;
import io.vertx.ext.web.Route;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The limits and checks of every route, and how the API begins and ends. */
class AdminApiTest extends AdminTest {

    @Test
    void moreRequestsThanTheNodeTakesAreTurnedAway() throws Exception {
        CompletableFuture<Void> release = new CompletableFuture<>();
        cloud.block = release;
        List<CompletableFuture<HttpResponse<String>>> running = new ArrayList<>();
        for (int i = 0; i < MAX_REQUESTS; i++) {
            running.add(HTTP.sendAsync(request("/accounts").build(), BodyHandlers.ofString()));
        }
        while (cloud.calls.size() < MAX_REQUESTS) {
            Thread.onSpinWait();
        }
        assertError(503, "ServerBusy", send("GET", "/accounts", BodyPublishers.noBody()));
        assertEquals(200, HTTP.send(atRoot("/ready"), BodyHandlers.ofString()).statusCode());
        release.complete(null);
        for (CompletableFuture<HttpResponse<String>> one : running) {
            assertEquals(200, one.get(60, TimeUnit.SECONDS).statusCode());
        }
        for (int i = 0; i < 2 * MAX_REQUESTS; i++) {
            assertEquals(200, send("GET", "/accounts", BodyPublishers.noBody()).statusCode());
        }
    }

    @Test
    void anExceptionOfAServiceIsAnsweredAsItExplainsIt() throws Exception {
        cloud.failure = new UnsupportedOperationException("because");
        assertError(409, "Refused", call("GET", "/accounts"));
    }

    @Test
    void theLastParameterOfALongQueryIsReadOrTheRequestIsRefused() throws Exception {
        for (String parameter : new String[] {"a&", "a;"}) {
            String longest = "/accounts?" + parameter.repeat(1_023);
            assertEquals(200, call("GET", longest + "project=default").statusCode());
            assertEquals(400, call("GET", longest + "project=No!").statusCode());
            assertEquals(400, call("GET", longest + parameter + "project=default").statusCode());
        }
    }

    @Test
    void everyRouteOfTheServerHasAPermission() {
        assertFalse(api.router().routes().isEmpty());
        for (Route route : api.router().routes()) {
            assertInstanceOf(Permission.class, route.getMetadata(ApiRouter.PERMISSION), route.getPath());
        }
    }

    @Test
    void aReplyThatCannotBeWrittenIsAnsweredAsABug() throws Exception {
        assertError(500, "InternalError", call("GET", "/unwritable"));
    }

    @Test
    void aStreamIsBoundNeitherByTheSizeNorByTheTimeOfOtherRequests() throws Exception {
        get(api.stop());
        api = start(settings(Optional.empty(), 1));
        String body = "0123456789".repeat(MAX_BODY * 3);
        assertEquals(body, send("PUT", "/stream", BodyPublishers.ofString(body)).body());
    }

    @Test
    void aBugIsAnsweredWithoutDetails() throws Exception {
        cloud.failure = new IllegalStateException("secret detail");
        HttpResponse<String> response = send("GET", "/accounts", BodyPublishers.noBody());
        assertError(500, "InternalError", response);
        assertFalse(response.body().contains("secret"));
    }

    @Test
    void aCloudThatDoesNotAnswerInTimeIsUnavailable() throws Exception {
        get(api.stop());
        api = start(settings(Optional.empty(), 100));
        cloud.block = new CompletableFuture<>();
        assertError(503, "Unavailable", send("GET", "/accounts", BodyPublishers.noBody()));
    }

    @Test
    void withATokenEveryRequestNeedsIt() throws Exception {
        get(api.stop());
        api = start(settings(Optional.of("a-long-enough-token"), 30_000));
        for (String header : List.of("", "Bearer wrong", "Basic a-long-enough-token", "Bearer ")) {
            HttpRequest.Builder request = request("/status");
            if (!header.isEmpty()) {
                request.header("Authorization", header);
            }
            HttpResponse<String> response = HTTP.send(request.build(), BodyHandlers.ofString());
            assertError(401, "Unauthorized", response);
            assertEquals("Bearer", response.headers().firstValue("WWW-Authenticate").orElseThrow());
        }
        assertEquals(List.of(), cloud.calls);
        HttpRequest right = request("/status").header("Authorization", "Bearer a-long-enough-token").build();
        assertEquals(200, HTTP.send(right, BodyHandlers.ofString()).statusCode());
    }

    @Test
    void whatAForeignWebPageSendsIsRefused() throws Exception {
        HttpRequest foreign = request("/status").header("Origin", "http://evil.example").build();
        assertError(403, "Forbidden", HTTP.send(foreign, BodyHandlers.ofString()));
        HttpRequest own = request("/status").header("Origin", "http://127.0.0.1:" + api.port()).build();
        assertEquals(200, HTTP.send(own, BodyHandlers.ofString()).statusCode());
    }

    @Test
    void stoppingLetsRequestsEndAndAcceptsNoMore() throws Exception {
        CompletableFuture<Void> release = new CompletableFuture<>();
        cloud.block = release;
        CompletableFuture<HttpResponse<String>> running = HTTP.sendAsync(request("/accounts").build(), BodyHandlers.ofString());
        while (cloud.calls.isEmpty()) {
            Thread.onSpinWait();
        }
        CompletableFuture<Void> stopped = api.stop().toCompletableFuture();
        release.complete(null);
        assertEquals(200, running.get(60, TimeUnit.SECONDS).statusCode());
        stopped.get(60, TimeUnit.SECONDS);
        assertThrows(ConnectException.class, () -> send("GET", "/status", BodyPublishers.noBody()));
    }

    private HttpRequest atRoot(String path) {
        return request("").uri(URI.create("http://127.0.0.1:" + api.port() + path)).build();
    }
}
