package io.lazuli.monitor.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.config.AgreedSetting;
import io.lazuli.kernel.config.SizeFacts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeReportTest {

    private static final String TOKEN = "a-token-of-this-test-4711";
    /** A page would end in the middle of a character. */
    private static final String METRICS = "x" + "\uD83D\uDE00".repeat(Snapshots.PAGE_CHARS);

    @TempDir
    private Path data;

    @Test
    void factsTellOpenPortsFromClosedOnesAndHaveEveryAgreedSetting() throws IOException {
        try (ServerSocket open = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1")); Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress("127.0.0.1", 0));
            NodeReport report = report("127.0.0.1:" + open.getLocalPort(), "127.0.0.1:" + closed.getLocalPort());
            report.sample();
            JsonNode facts = ask(report, "facts", "salt", 0);
            assertEquals("", facts.at("/peers/0/failure").asText("missing"));
            assertFalse(facts.at("/peers/1/failure").asText().isEmpty());
            assertEquals(1, facts.path("room").path(data.toString()).size());
            assertEquals(AgreedSetting.values().length + 1, facts.path("settings").size(), facts.toString());
        assertEquals("true", facts.path("settings").path(AgreedSetting.IS_AUTO_GROUPS).asText());
            assertFalse(facts.toString().contains(TOKEN));
        }
    }

    @Test
    void factsHaveTheSizeOfTheMachineAndWhatTheNodeUsesOfIt() throws IOException {
        SizeFacts size = new ObjectMapper().treeToValue(ask(report(), "facts", "salt", 0).path("size"), SizeFacts.class);
        assertTrue(size.memoryBytes() > 0 && size.cores() > 0, size::toString);
        assertTrue(size.heap().maxBytes() >= Runtime.getRuntime().maxMemory(), size::toString);
        assertEquals(48L << 20, size.settings().get("lazuli.store.block-cache"));
    }

    @Test
    void aLongTextComesInPagesAndIsForgottenAfterTheLast() throws IOException {
        NodeReport report = report();
        String id = ask(report, "metrics", "", 0).path("id").asText();
        assertTrue(METRICS.equals(read(report, "metrics", id)));
        assertThrows(IOException.class, () -> report.answer("metrics", id, 0));
    }

    @Test
    void logsAndConfigurationLeaveTheNodeWithoutItsSecrets() throws IOException {
        Files.writeString(Files.createDirectory(data.resolve("log")).resolve("node.log"), "got " + TOKEN + "\n");
        NodeReport report = report();
        assertEquals("got [hidden]\n", read(report, "log", ask(report, "logs", "", 0).at("/logs/0/id").asText()));
        String configuration = read(report, "configuration", "");
        assertTrue(configuration.contains("lazuli.admin.token = [hidden]\n") && configuration.contains("reserve = 768 MiB"));
    }

    @Test
    void aThreadDumpHasVirtualThreads() throws IOException {
        CompletableFuture<Void> end = new CompletableFuture<>();
        Thread.ofVirtual().name("waits-for-the-dump").start(end::join);
        try {
            assertTrue(read(report(), "threads", "").contains("waits-for-the-dump"));
        } finally {
            end.complete(null);
        }
    }

    private NodeReport report(String... peers) {
        return new NodeReport(
                ConfigFactory.parseString("lazuli { identity { url = \"\", tenant = t }, admin.token = " + TOKEN + " }")
                        .withFallback(ConfigFactory.defaultReference()), data,
                Clock.system(), () -> List.of(peers), () -> CompletableFuture.completedStage(METRICS), directory -> null);
    }

    private static String read(NodeReport report, String topic, String id) throws IOException {
        JsonNode page = ask(report, topic, id, 0);
        StringBuilder text = new StringBuilder(page.path("text").asText());
        while (!page.path("last").asBoolean()) {
            assertFalse(Character.isHighSurrogate(text.charAt(text.length() - 1)));
            page = ask(report, topic, page.path("id").asText(), page.path("nextOffset").asLong());
            text.append(page.path("text").asText());
        }
        return text.toString();
    }

    private static JsonNode ask(NodeReport report, String topic, String id, long offset) throws IOException {
        return new ObjectMapper().readTree(report.answer(topic, id, offset).orElseThrow());
    }
}
