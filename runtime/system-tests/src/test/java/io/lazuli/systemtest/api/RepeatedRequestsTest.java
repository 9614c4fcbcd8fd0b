package io.lazuli.systemtest.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.api.Attempt;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.testing.CommandLine;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The answer to the first attempt of each request is lost, after the cloud has carried it out. */
@Tag(Area.ACCESS)
class RepeatedRequestsTest {

    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final List<HttpRequest> LOST = new CopyOnWriteArrayList<>();
    private static TestCloud cloud;
    private static HttpServer proxy;

    @BeforeAll
    static void start() throws IOException {
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1");
        proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", RepeatedRequestsTest::forward);
        proxy.start();
    }

    @AfterAll
    static void stop() {
        proxy.stop(0);
        HTTP.close();
        cloud.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"account create photos", "project create team --no-sandbox", "user create ada",
        "group create staff", "client create app", "token create ci"})
    void aCommandRecognisesItsOwnSuccessAndAnotherIsRefused(String line) {
        int lostBefore = LOST.size();
        Output own = repeated(line);
        assertEquals(0, own.status(), own.error());
        assertEquals(lostBefore + 1, LOST.size());
        String refusal = repeated(line).error();
        assertTrue(refusal.contains("already") || refusal.contains("is taken"), refusal);
    }

    @Test
    void anAttemptThatComesLateDoesNotVoidTheTokenThatWasShown() {
        String secret = repeated("token create late --role reader").text().strip();
        assertEquals(409, send(LOST.getLast()).statusCode());
        assertEquals("token/late", cloud.admin().withToken(secret).call(AccessApi.WHOAMI).principal());
    }

    @Test
    void aPatientCallIsOneRequestAndItsInvitationStays() {
        UserApi.Invited invited = new AdminClient(List.of(proxyUrl()), Optional.empty(), "test").callPatiently(
                UserApi.CREATE_USER, new UserApi.CreateUser("bob", new UserApi.NewUser("", "", List.of(), false, null)));
        assertEquals("invited", invited.user().state());
        assertEquals(409, send(LOST.getLast()).statusCode());
    }

    private static Output repeated(String line) {
        return CommandLine.run(Map.of("HOME", cloud.data().toString()), Stream.concat(
                Stream.of("--endpoint=" + proxyUrl(), "--endpoint=" + cloud.adminEndpoint("node-1")), Stream.of(line.split(" ")))
                .toArray(String[]::new));
    }

    private static String proxyUrl() {
        return "http://127.0.0.1:" + proxy.getAddress().getPort();
    }

    private static void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            Optional<String> attempt = Optional.ofNullable(exchange.getRequestHeaders().getFirst(Attempt.HEADER));
            HttpRequest.Builder request = HttpRequest
                    .newBuilder(URI.create(cloud.adminEndpoint("node-1") + exchange.getRequestURI()))
                    .header("Content-Type", "application/json").method(exchange.getRequestMethod(),
                            HttpRequest.BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
            attempt.ifPresent(value -> request.header(Attempt.HEADER, value));
            HttpResponse<byte[]> answer = send(request.build());
            if (answer.statusCode() < 300 && attempt.filter(value -> value.endsWith("/1")).isPresent()) {
                LOST.add(request.build());
                exchange.sendResponseHeaders(503, -1);
            } else {
                exchange.sendResponseHeaders(answer.statusCode(), 0);
                exchange.getResponseBody().write(answer.body());
            }
        }
    }

    private static HttpResponse<byte[]> send(HttpRequest request) {
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray()).join();
    }
}
