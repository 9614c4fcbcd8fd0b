package io.lazuli.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.Console;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RebalanceCommandTest {

    private static final String OLD = move("shop/web/0", "");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final StubAdmin admin = new StubAdmin().answers("POST /rebalance", 202, state("waiting", OLD));

    @AfterEach
    void close() {
        admin.close();
    }

    @Test
    void itTellsTheMovesSinceItsRequestAndWhatStays() {
        admin.answers("GET /rebalance", 200, state("idle", OLD, move("shop/web/1", ""), move("shop/mail/0", "it failed")));
        assertEquals(0, lazuli("rebalance"));
        assertEquals(List.of(
                "shop/web/1 moved from a to b: a ran more.", "The move of shop/mail/0 to b was given up: it failed",
                "shop/war stays uneven: its sessions are in memory", "No other instance has to move."),
                printed().lines().filter(line -> !line.equals("c does not answer")).toList());
    }

    @Test
    void atItsTimeoutItSaysWhatTheCloudWaitsFor() {
        assertEquals(1, lazuli("rebalance", "--timeout", "0"));
        assertTrue(printed().contains("after 0 s: c does not answer"), printed());
    }

    private static String move(String instance, String error) {
        return """
                {"instance":"%s","from":"a","to":"b","reason":"a ran more","endedAtMillis":1,"error":"%s"}"""
                .formatted(instance, error);
    }

    private static String state(String state, String... moves) {
        return """
                {"controllerEpoch":1,"state":"%s","detail":"c does not answer","moves":[%s],
                "staying":[{"role":"shop/war","reason":"its sessions are in memory"}]}"""
                .formatted(state, String.join(",", moves));
    }

    private String printed() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private int lazuli(String... words) {
        Console console = new Console(new PrintStream(out), new PrintStream(out), false, 80);
        return Main.run(console, Stream.concat(Stream.of("--endpoint", admin.url()), Stream.of(words)).toArray(String[]::new));
    }
}
