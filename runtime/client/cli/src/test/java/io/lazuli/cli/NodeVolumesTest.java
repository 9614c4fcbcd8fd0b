package io.lazuli.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.Console;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The commands that empty a node do not call it empty while a volume needs it. */
class NodeVolumesTest {

    private static final String FAILOVER = "'lazuli volume failover wiki/web/0/data'";

    private final StubAdmin admin = new StubAdmin().answers("GET /instances", 200, "{}").answers("GET /deployments", 200, "{}")
            .answers("POST /nodes/node-1/drain", 202, "{}").answers("POST /nodes/node-1/replace", 202, "{}")
            .answers("POST /nodes/node-1/remove?fewerCopies=false", 202, "{}").answers("GET /chunks", 200, "{}")
            .answers("GET /status", 200, "{\"groups\":[{\"group\":0,\"leader\":\"node-2\",\"replicas\":[]}]}");

    @AfterEach
    void close() {
        admin.close();
    }

    @Test
    void aDrainEndsWhenTheVolumeHasArrived() {
        volume("'state':'moving','node':'node-1','movingTo':'node-2','problem':'the disk is full'");
        assertSays(1, "wiki/web/0/data to node-2 (the disk is full)", "drain node-1 --timeout 0");
        volume("'state':'moving','movingTo':'node-2'");
        assertSays(1, "still needed", "drain node-1 --timeout 0");
        volume("'state':'in-use','node':'node-2'");
        assertSays(0, "is drained", "drain node-1 --timeout 0");
    }

    @Test
    void aDrainDoesNotWaitForARoleAtZeroToClaimItsVolume() {
        volume("'state':'in-use','node':'node-1'");
        admin.on("GET /volumes", () -> volume("'state':'in-use'"));
        assertSays(0, "is drained", "drain node-1 --timeout 60");
    }

    @Test
    void aRemovalDrainsTheNodeAndSaysWhyAVolumeStays() {
        volume("'state':'in-use','node':'node-1'");
        admin.answers("GET /instances", 200, """
                {"instances":[{"deployment":"wiki","role":"web","index":0,"lastError":"cannot move: no room"}]}""");
        assertSays(1, "(cannot move: no room)", "remove node-1 --timeout 0");
        assertTrue(admin.requests().contains("POST /nodes/node-1/drain {}"));
    }

    @Test
    void theVolumeOfADeadNodeIsLeftToAPerson() {
        volume("'state':'waiting','node':'node-1'");
        assertSays(1, FAILOVER, "remove node-1");
        assertSays(0, FAILOVER, "remove node-1 --no-wait");
        assertSays(0, FAILOVER, "replace node-1");
    }

    private void volume(String fields) {
        admin.answers("GET /volumes", 200,
                ("{'volumes':[{'id':'a','deployment':'wiki','role':'web','name':'data'," + fields + "}]}").replace('\'', '"'));
    }

    private void assertSays(int status, String text, String command) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Console console = new Console(new PrintStream(output), new PrintStream(output), false, 80);
        int actual = Main.run(console, ("--endpoint " + admin.url() + " node " + command).split(" "));
        String said = output.toString(StandardCharsets.UTF_8);
        assertEquals(status, actual, said);
        assertTrue(said.contains(text), said);
    }
}
