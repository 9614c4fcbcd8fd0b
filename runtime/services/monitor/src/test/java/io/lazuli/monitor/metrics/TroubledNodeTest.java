package io.lazuli.monitor.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.SettingsException;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Monitoring of a node that hangs, is overloaded or is configured wrongly. */
class TroubledNodeTest {

    private final ManualClock clock = new ManualClock(0);

    @Test
    void aSourceThatHangsIsDownAndIsNotAskedAgain() throws InterruptedException {
        Semaphore asked = new Semaphore(0);
        CompletableFuture<Void> disk = new CompletableFuture<>();
        try (Scraper scraper = new Scraper(clock, Duration.ofMillis(1), () -> "\nlazuli_kept 1\n")) {
            scraper.add("disk", samples -> {
                asked.release();
                disk.join();
            });
            scraper.scrape();
            asked.acquire();

            BoundedLabelsTest.assertShows(
                    scraper.scrape().toCompletableFuture().join(), "kept 1", "metrics_source_up{source='disk'} 0.0");
            assertEquals(0, asked.availablePermits());
        } finally {
            disk.complete(null);
        }
    }

    @Test
    void slowRequestsAreLoggedUpToALimitAndTheRestIsCounted() {
        RequestLogger logger = new RequestLogger("storage", MonitoringSettings.of(MonitoringTest.config("")), clock);
        Supplier<RequestDetails> details = () -> new RequestDetails("").text("path", "a b\n\"").time("send_ms", 1_500_000);
        try (JsonLines log = new JsonLines()) {
            logger.finished(Tracing.Span.NONE, 404, 999_999_999, details);
            assertEquals(0, log.lines.size());
            for (int i = 0; i < RequestLogger.MAX_LINES_PER_WINDOW + 3; i++) {
                logger.finished(Tracing.Span.NONE, 200, 1_000_000_000, details);
            }
            assertEquals(RequestLogger.MAX_LINES_PER_WINDOW, log.lines.drainTo(new ArrayList<>()));
            clock.advanceMillis(RequestLogger.WINDOW_MILLIS);
            logger.finished(Tracing.Span.NONE, 503, 1, details);

            JsonObject line = log.lines.remove();
            assertEquals(List.of("failed storage request", "a?b?\"", 1.5, 3),
                    Stream.of("message", "path", "send_ms", "skipped").map(line::getValue).toList());
        }
    }

    @Test
    void loggedStoragePathsNameNoBlobMessageOrEntity() {
        assertEquals(List.of("my-box", "%24web", "jobs", "People", "People", ""),
                Stream.of("my-box/a/b.pdf", "%24web/a", "jobs/messages/1", "People(PartitionKey='a')", "People%28RowKey", "")
                        .map(StorageRequests::leadingName).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"metrics.token = short", "ports.metrics = 10001", "tracing.endpoint = \"localhost:4318\"",
        "tracing.sample-ratio = 50, tracing.endpoint = \"http://localhost\""})
    void aWrongSettingIsNamed(String setting) {
        Config config = MonitoringTest.config(setting);

        String message = assertThrows(SettingsException.class, () -> MonitoringSettings.of(config)).getMessage();
        assertTrue(message.contains("lazuli." + setting.substring(0, setting.indexOf(' '))), message);
    }
}
