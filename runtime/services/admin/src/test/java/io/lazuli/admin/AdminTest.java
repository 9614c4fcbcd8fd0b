package io.lazuli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.typesafe.config.ConfigFactory;
import io.lazuli.admin.access.Authority;
import io.lazuli.admin.settings.AdminPort;
import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.api.RouteTable;
import io.lazuli.kernel.Clock;
import io.lazuli.net.listen.Listeners;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the API over real HTTP, in front of a cloud that only writes down what it is asked. */
@Timeout(300)
abstract class AdminTest {

    static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    static final int MAX_PACKAGE = 100_000;
    static final int MAX_BODY = 80_000;
    static final int MAX_REQUESTS = 8;
    static final int MAX_STREAMS = MAX_REQUESTS + 1;

    private final Vertx vertx = Listeners.vertx();

    @TempDir
    Path uploads;

    final FakeCloud cloud = new FakeCloud();
    final FakeAuthority store = new FakeAuthority();
    final FakePorts ports = new FakePorts();
    Authority authority;
    AdminApi api;

    @BeforeEach
    void start() throws Exception {
        api = start(settings(Optional.empty(), 30_000));
    }

    @AfterEach
    void stop() throws Exception {
        get(api.stop());
        get(vertx.close().toCompletionStage());
    }

    private static final AdminPort PORT = AdminPort.plain(ConfigFactory.load());

    AdminApi start(AdminSettings settings) throws Exception {
        authority = store.ofNode(console().clock());
        return get(AdminApi.start(vertx, settings, "127.0.0.1", 0, routes(),
                new MetricsEndpoint(List.of(), PORT, Clock.system(), () -> CompletableFuture.completedStage("up 1\n")), console(),
                authority, () -> ports));
    }

    RouteTable routes() {
        return cloud.routes();
    }

    ConsoleSetup console() {
        return new ConsoleSetup("test", "127.0.0.1", Map.of(), Map.of(), account -> List.of(), Clock.system());
    }

    AdminSettings settings(Optional<String> token, long requestTimeoutMillis) {
        return settings(token, requestTimeoutMillis, 600_000);
    }

    AdminSettings settings(Optional<String> token, long requestTimeoutMillis, long streamLifetimeMillis) {
        return new AdminSettings(true, () -> token, uploads, MAX_PACKAGE, MAX_BODY, 1, MAX_REQUESTS, requestTimeoutMillis,
                3_600_000, 60_000, 5_000,
                MAX_STREAMS, streamLifetimeMillis, port());
    }

    AdminPort port() {
        return PORT;
    }

    HttpResponse<String> call(String method, String path) throws Exception {
        return send(method, path, BodyPublishers.noBody());
    }

    HttpResponse<String> send(String method, String path, BodyPublisher body) throws Exception {
        return HTTP.send(request(path).method(method, body).build(), BodyHandlers.ofString());
    }

    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + api.port() + "/api/v1" + path)).timeout(Duration.ofSeconds(60));
    }

    static void assertError(int status, String code, HttpResponse<String> response) {
        assertEquals(status, response.statusCode(), response.body());
        JsonObject error = new JsonObject(response.body()).getJsonObject("error");
        assertEquals(code, error.getString("code"));
        assertFalse(error.getString("message").isBlank());
    }

    static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
