package io.lazuli.systemtest.tls;

import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.lazuli.cluster.ReadyNotice;
import io.lazuli.kernel.NodeId;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What {@code /ready} says on each port that has it. */
@Tag(Area.TLS)
class ReadinessTest {

    private static final String NODE = "node-1";

    private final Logger log = (Logger) LoggerFactory.getLogger(ReadyNotice.class);
    private final List<String> notices = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> listener = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            notices.add(event.getFormattedMessage());
        }
    };

    @AfterEach
    void stopListening() {
        log.detachAppender(listener);
    }

    @Test
    void aNodeIsNotReadyWithAnExpiredCertificateOrWithoutTheMasterKey(@TempDir Path directory) throws IOException {
        SecureCloud secure = SecureCloud.in(directory.resolve("ca"), 1);
        try (TestCloud cloud = TestCloud.start(1, secure.settings(), "lazuli.tls.nodes = required",
                "lazuli.store.max-groups = 1")) {
            awaitAnswers(cloud, 200, "");
            cloud.command("account", "create", "sealed");
            cloud.stop(NODE);
            Path key = cloud.data().resolve(NODE).resolve("master.key");
            Path aside = Files.move(key, directory.resolve("master.key"));
            secure.ca().issue(new NodeId(NODE), List.of(SecureCloud.HOST), Instant.parse("2020-01-01T00:00:00Z"));
            log.setLevel(Level.INFO);
            listener.start();
            log.addAppender(listener);
            cloud.launch(NODE);
            cloud.awaitStatus("the node lacks its key", status -> status.toString().contains("lacks the cloud's master key"));
            awaitAnswers(cloud, 503, "the certificate of this node has expired at 2020-01-01");
            assertTrue(cloud.admin().readiness().reasons().contains("has expired"));

            secure.certs("renew");
            awaitAnswers(cloud, 503, "this node lacks the cloud's master key");

            Await.until("the node names the cause", () -> notices.toString().contains("does not serve: the certificate"));
            // Only the notice that it is ready has its addresses.
            String address = ":" + SecureCloud.port(cloud, NODE, "admin");
            assertTrue(notices.stream().noneMatch(line -> line.contains(address)), notices.toString());

            Files.move(aside, key);
            Await.until("the node says that it is ready", () -> notices.toString().contains(address));
            awaitAnswers(cloud, 200, "");
        }
    }

    private static void awaitAnswers(TestCloud cloud, int status, String cause) {
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            for (String port : List.of("admin", "gateway", "workflow")) {
                HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://" + SecureCloud.HOST + ":" + SecureCloud.port(cloud, NODE, port) + "/ready")).build();
                Await.until("the " + port + " port answers " + status + " " + cause,
                        () -> http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).handle((answer, failure) ->
                                failure == null && answer.statusCode() == status && answer.body().contains(cause)).join());
            }
        }
    }
}
