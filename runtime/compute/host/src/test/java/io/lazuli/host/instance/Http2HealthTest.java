package io.lazuli.host.instance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.instance.HealthProbe.Result;
import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.HttpProtocol;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.WebOptions;
import io.lazuli.testsupport.TestSeed;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Http2HealthTest {

    private static final String LOOPBACK = "127.0.0.1";
    private static final HexFormat HEX = HexFormat.of();
    private static final byte[] SETTINGS = HEX.parseHex("000000040000000000");
    private static final Vertx VERTX = Vertx.vertx();

    private long timeoutMillis = 60_000;

    @AfterAll
    static void stop() {
        VERTX.close().await();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''   | 200 | 0  | 00000000020801 | ''
        shop | 200 | 0  | 00000000020801 | ''
        ''   | 200 | 12 | ''             | ''
        ''   | 404 | '' | ''             | ''
        shop | 200 | 12 | ''             | for 'shop' answered UNIMPLEMENTED: add
        ''   | 200 | 0  | 00000000020802 | answered NOT_SERVING
        ''   | 200 | 0  | 0000000000     | answered UNKNOWN
        ''   | 200 | 0  | ''             | one uncompressed message
        shop | 200 | 5  | ''             | set 'health-service' to
        ''   | 200 | 16 | ''             | needs credentials
        ''   | 200 | 14 | 00000000020801 | the status 14 no database
        ''   | 200 | '' | 00000000020801 | 200 without a grpc-status
        """)
    void grpcPassesIfItServesOrHasNoHealthService(String service, int http, String status, String body, String problem) {
        int port = serve(request -> {
            if (!status.isEmpty()) {
                (body.isEmpty() ? request.response().headers() : request.response().trailers())
                        .add("grpc-status", status).add("grpc-message", "no%0Adatabase");
            }
            request.response().setStatusCode(http).end(Buffer.buffer(HEX.parseHex(body)));
        });

        assertProblem(problem, check(port, HttpProtocol.GRPC, "", service));
    }

    @Test
    void theRequestNamesTheService() {
        assertEquals("00000000030a0161", HEX.formatHex(new GrpcHealth("a").body()));
        assertEquals("00000000cb0ac801" + "61".repeat(200), HEX.formatHex(new GrpcHealth("a".repeat(200)).body()));
    }

    @Test
    void aPathIsAskedByHttp2WithTheRolesNamesAndAsHttps() {
        int port = serve(request -> {
            boolean known = request.version() == HttpVersion.HTTP_2 && request.authority().host().equals("shop.test");
            request.response().writeContinue();
            request.response().setStatusCode(!known ? 400 : request.getHeader("x-forwarded-proto") == null ? 301 : 503)
                    .putHeader("location", "https://shop.test/").write("without an end");
        });

        assertProblem("GET /up (Host shop.test, as HTTPS) answered 503", check(port, HttpProtocol.GRPC, "/up", ""));
        assertProblem("", check(port, HttpProtocol.HTTP2, "", ""));
    }

    @Test
    void aWrongProtocolIsNamedBothWays() {
        int http1 = greet("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(UTF_8));

        assertProblem("does not speak HTTP/2", check(http1, HttpProtocol.HTTP2, "", ""));
        assertProblem("does not speak HTTP/2", check(http1, HttpProtocol.GRPC, "", ""));
        assertProblem("needs 'protocol = http2'", check(greet(SETTINGS), HttpProtocol.HTTP1, "/up", ""));
    }

    @Test
    void aResetAndSilenceFail() {
        assertProblem("stream with CANCEL", check(serve(request -> request.response().reset(8)), HttpProtocol.GRPC, "", ""));
        timeoutMillis = 50;
        assertEquals(new Result("grpc.health.v1.Health/Check got no answer within 50 ms ('health-timeout')", true),
                check(greet(SETTINGS), HttpProtocol.GRPC, "", ""));
    }

    @Test
    void aDamagedAnswerGivesAVerdictOrOneOfOurMessages() throws IOException {
        byte[] serving = HEX.parseHex("00000101040000000188" + "00000700000000000100000000020801"
                + "00000f010500000001000b" + HEX.formatHex("grpc-status".getBytes(UTF_8)) + "0130");
        assertEquals(Result.PASSED, judge(serving));
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 300; round++) {
            byte[] answer = serving.clone();
            answer[random.nextInt(answer.length)] = (byte) random.nextInt();
            try {
                judge(answer);
            } catch (IOException e) {
                assertTrue(e.getMessage().startsWith("the "), e::toString);
            }
        }
    }

    private static Result judge(byte[] frames) throws IOException {
        GrpcHealth health = new GrpcHealth("");
        return health.judge(Http2Probe.post(
                new SequenceInputStream(new ByteArrayInputStream(SETTINGS), new ByteArrayInputStream(frames)),
                OutputStream.nullOutputStream(), GrpcHealth.head(LOOPBACK), health.body()));
    }

    private static int serve(Handler<HttpServerRequest> handler) {
        return VERTX.createHttpServer().requestHandler(handler).listen(0, LOOPBACK).await().actualPort();
    }

    private static int greet(byte[] bytes) {
        return VERTX.createNetServer().connectHandler(socket -> socket.write(Buffer.buffer(bytes))).listen(0, LOOPBACK).await()
                .actualPort();
    }

    private Result check(int port, HttpProtocol protocol, String path, String service) {
        RoleOptions options = new RoleOptions(List.of(), path, 0, 0, List.of(), false)
                .with("web", new WebOptions(0, 0, "", false, false, "", false, "", "", protocol, service, GatewayPolicy.NONE));
        return HealthProbe.check(ProcessHandle.current().pid(), LOOPBACK, port,
                new HealthCheck(options, timeoutMillis, () -> List.of("shop.test"))).toCompletableFuture().join();
    }

    private static void assertProblem(String part, Result result) {
        assertTrue(part.isEmpty() ? result.problem().isEmpty() : result.problem().contains(part), result::toString);
    }
}
