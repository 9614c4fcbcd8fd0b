package io.lazuli.servlet.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.servlet.WarServer;
import io.lazuli.servlet.jakarta.Main;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.component.Graceful;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two instances of one WAR. */
class StoredSessionsTest {

    private static final FakeBlobs STORAGE = new FakeBlobs();
    private static final Server STORAGE_SERVER = new Server(new InetSocketAddress("127.0.0.1", 0));
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    static Path scratch;
    private static Instance one;
    private static Instance two;

    private record Instance(WarServer server, StoredSessions sessions) {

        static Instance start() throws Exception {
            Main environment = new Main();
            WarServer server = new WarServer();
            server.start(environment, List.of(scratch.resolve("war").toString(), "60000", "sessions/web"), Map.of(
                    "HOST", "127.0.0.1", "PORT", "0", "AZURE_STORAGE_CONNECTION_STRING",
                    "AccountName=account;AccountKey=" + "a2V5".repeat(8) + ";BlobEndpoint=" + STORAGE_SERVER.getURI()
                            + "account"), scratch);
            return new Instance(server, server.jetty().getContainedBeans(StoredSessions.class).iterator().next());
        }

        CompletableFuture<HttpResponse<String>> begin(String target, String id) {
            return HTTP.sendAsync(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + target))
                    .header("Cookie", "JSESSIONID=" + id).build(), BodyHandlers.ofString());
        }

        HttpResponse<String> get(String target, String id) {
            return begin(target, id).join();
        }

        /** Returns when the request has its session. */
        CompletableFuture<HttpResponse<String>> hold(String target, String id) {
            CompletableFuture<HttpResponse<String>> answer = begin(target + "&wait", id);
            SessionServlet.ENTERED.acquireUninterruptibly();
            return answer;
        }

        String shows(String id) {
            return get("/show", id).body();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        STORAGE_SERVER.setHandler(STORAGE);
        STORAGE_SERVER.getConnectors()[0].getConnectionFactory(HttpConnectionFactory.class).getHttpConfiguration()
                .setSendDateHeader(false);
        STORAGE_SERVER.start();
        Files.writeString(Files.createDirectories(scratch.resolve("war/WEB-INF")).resolve("web.xml"), """
                <web-app>
                  <listener><listener-class>NAME</listener-class></listener>
                  <servlet><servlet-name>s</servlet-name><servlet-class>NAME</servlet-class></servlet>
                  <servlet-mapping><servlet-name>s</servlet-name><url-pattern>/*</url-pattern></servlet-mapping>
                </web-app>""".replace("NAME", SessionServlet.class.getName()));
        Files.writeString(scratch.resolve("war/service.conf"), "");
        one = Instance.start();
        two = Instance.start();
    }

    @AfterEach
    void heal() {
        STORAGE.refusedMethod = "";
    }

    @AfterAll
    static void stop() throws Exception {
        HTTP.close();
        one.server().close();
        two.server().close();
        STORAGE_SERVER.stop();
    }

    private static String idOf(HttpResponse<String> answer) {
        return answer.headers().firstValue("Set-Cookie").orElseThrow().split("[=;]", 3)[1];
    }

    private static String newSession() {
        return idOf(one.get("/count?name=a", "none"));
    }

    private static String finish(CompletableFuture<HttpResponse<String>> held) {
        SessionServlet.MAY_LEAVE.release();
        return held.join().body();
    }

    @Test
    void aBrowserThatMovesAndComesBackSeesNoOldCopy() {
        String id = newSession();
        assertEquals("{a=2}", two.get("/count?name=a", id).body());
        assertEquals("{a=3}", one.get("/count?name=a", id).body());
        assertEquals("{a=3}", two.get("/show;jsessionid=" + id, "none").body());
    }

    @Test
    void theServiceConfOfAnUnpackedWarIsNotServed() {
        assertEquals(404, one.get("/service.conf", "none").statusCode());
    }

    @Test
    void readingWritesNothing() {
        String id = newSession();
        int writes = STORAGE.writes.get();
        assertEquals(one.shows(id), two.shows(id));
        assertEquals(writes, STORAGE.writes.get());
    }

    @Test
    void parallelRequestsOnOneInstanceShareTheirSession() {
        String id = newSession();
        IntStream.range(0, 20).mapToObj(number -> two.begin("/count?name=a", id)).toList().forEach(CompletableFuture::join);
        assertEquals("{a=21}", one.shows(id));
    }

    @Test
    void aSlowRequestOverwritesOnlyWhatItHasChanged() {
        String id = newSession();
        CompletableFuture<HttpResponse<String>> slow = one.hold("/count?name=b", id);
        two.get("/count?name=a", id);
        finish(slow);
        assertEquals("{a=2, b=1}", two.shows(id));
    }

    @Test
    void aSlowRequestDoesNotUndoALogout() {
        String id = newSession();
        CompletableFuture<HttpResponse<String>> slow = one.hold("/count?name=a", id);
        assertEquals(200, two.get("/logout", id).statusCode());
        finish(slow);
        assertEquals("{}", one.shows(id));
        assertEquals("{}", two.shows(id));
    }

    @Test
    void aNewIdEndsTheOldOneEverywhere() {
        String id = newSession();
        String renamed = idOf(two.get("/login", id));
        assertEquals("{}", one.shows(id));
        assertEquals("{a=1}", one.shows(renamed));
    }

    @Test
    void whatIsNotStoredIsNotAcknowledged() {
        String id = newSession();
        STORAGE.refusedMethod = "PUT";
        assertEquals(503, one.get("/count?name=a", id).statusCode());
        STORAGE.refusedMethod = "DELETE";
        assertEquals(503, two.get("/logout", id).statusCode());
    }

    @Test
    void anOutageLogsNobodyOut() {
        String id = newSession();
        STORAGE.refusedMethod = "GET";
        HttpResponse<String> refusal = two.get("/show", id);
        assertEquals(503, refusal.statusCode());
        assertEquals(Optional.empty(), refusal.headers().firstValue("Set-Cookie"));
        STORAGE.refusedMethod = "";
        assertEquals("{a=1}", two.shows(id));
    }

    @Test
    void aWriteWhoseAnswerIsLostIsRepeated() {
        STORAGE.answersToLose.set(1);
        String id = newSession();
        STORAGE.answersToLose.set(1);
        assertEquals("{a=2}", one.get("/count?name=a", id).body());
        assertEquals("{a=2}", two.shows(id));
    }

    @Test
    void anAttributeThatCannotBeSerializedStaysWithItsInstance() {
        String id = newSession();
        one.get("/local?name=b", id);
        assertEquals("{a=2}", two.get("/count?name=a", id).body());
        assertEquals("{a=2, b=Optional.empty}", one.shows(id));
        assertEquals(200, one.get("/incomplete?name=b", id).statusCode());
        assertEquals("{a=2}", two.shows(id));
    }

    @Test
    void changedClassesCostTheSessionOnlyWhereTheyCannotBeRead() {
        String id = newSession();
        one.get("/outdated?name=b", id);
        assertNotEquals(id, idOf(two.get("/show", id)));
        assertTrue(one.shows(id).startsWith("{a=1, b="));
    }

    @Test
    void aSessionPastTheLimitFailsOneRequestAndKeepsWhatWasStored() {
        String id = newSession();
        assertEquals(500, one.get("/large?name=b", id).statusCode());
        assertEquals("{a=1}", one.shows(id));
    }

    @Test
    void anyInstanceSweepsWhatHasExpiredByTheStoragesClock() {
        String expiring = newSession();
        String lasting = newSession();
        one.get("/forever", lasting);
        STORAGE.nowMillis.addAndGet(Duration.ofMinutes(20).toMillis());
        String younger = newSession();
        STORAGE.nowMillis.addAndGet(Duration.ofMinutes(20).toMillis());
        two.sessions().sweep();
        assertEquals(2, STORAGE.blobs.size());
        assertTrue(SessionServlet.DESTROYED.contains(expiring));
        assertEquals(List.of("{}", "{a=1}", "{a=1}"), List.of(one.shows(expiring), two.shows(lasting), two.shows(younger)));
    }

    @Test
    void anExpiredSessionIsNotServedBeforeTheSweep() {
        String id = newSession();
        STORAGE.nowMillis.addAndGet(Duration.ofMinutes(32).toMillis());
        assertEquals("{}", two.shows(id));
    }

    @Test
    void aStopWaitsForTheRequestsUnderWay() throws Exception {
        String id = newSession();
        Instance stopping = Instance.start();
        CompletableFuture<HttpResponse<String>> slow = stopping.hold("/count?name=a", id);
        Semaphore draining = new Semaphore(0);
        stopping.server().jetty().addBean(new Graceful.Shutdown(this) {
            @Override
            public boolean isShutdownDone() {
                draining.release();
                return true;
            }
        });
        CompletableFuture<Void> stopped = CompletableFuture.runAsync(stopping.server()::close);
        draining.acquire();
        assertEquals("{a=2}", finish(slow));
        stopped.join();
        assertEquals("{a=2}", two.shows(id));
    }

    @Test
    void damagedBlobsAreNoSessions() throws IOException {
        Random random = new Random(TestSeed.get());
        byte[] whole = new SessionRecord("id", 1, 2, Map.of("a", new byte[9], "b", new byte[3])).encode();
        for (int round = 0; round < 200; round++) {
            byte[] cut = Arrays.copyOf(whole, random.nextInt(whole.length));
            assertThrows(UnreadableSessionException.class, () -> SessionRecord.decode(cut));
        }
    }
}
