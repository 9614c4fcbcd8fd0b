package io.lazuli.host.exit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.host.ExitCall;
import io.lazuli.host.packages.CodeRun;
import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeExitsTest {

    private static final NodeId NODE = new NodeId("node-1");
    private static final InstanceKey KEY = new InstanceKey("shop", "cart", 0);

    @TempDir
    Path data;

    private Path directory;
    private final ManualClock clock = new ManualClock(1_700_000_000_000L);
    private final List<ExitCall> reported = new ArrayList<>();

    @BeforeEach
    void place() {
        directory = data.resolve("host").resolve("exits");
    }

    @Test
    void anExitIsOnTheDiskBeforeItIsReportedAndForgottenWhenTheCloudHasNotedIt() throws IOException {
        List<ExitCall> kept = new ArrayList<>();
        exits(call -> {
            kept.addAll(notes());
            return noted(call);
        }).onExit(new CodeRun(KEY, 3, 1));
        assertEquals(List.of(new ExitCall(KEY, 3, NODE, clock.epochMillis())), reported);
        assertEquals(reported, kept);
        assertEquals(List.of(), notes());
    }

    @Test
    void whatTheCloudHasNotNotedIsReportedAsTheSameCallAfterTheNextStart() {
        exits(call -> CompletableFuture.failedFuture(new IOException("no majority"))).onExit(new CodeRun(KEY, 3, 1));
        List<ExitCall> kept = notes();
        assertEquals(1, kept.size());
        clock.advanceMillis(60_000);
        exits(this::noted).reportKept().join();
        assertEquals(kept, reported);
        assertEquals(List.of(), notes());
    }

    @Test
    void aNoteThatCannotBeReadIsRemovedAndKeepsNoOtherBack() throws IOException {
        ExitCall call = new ExitCall(KEY, 3, NODE, 9);
        new ExitNotes(directory).keep(call);
        Files.writeString(directory.resolve("1-torn.json"), "{\"instance\":\"sh");
        Files.writeString(directory.resolve("2-empty.json"), "");
        exits(this::noted).reportKept().join();
        assertEquals(List.of(call), reported);
        try (var files = Files.list(directory)) {
            assertEquals(0, files.count());
        }
    }

    @Test
    void notesAreBounded() throws IOException {
        ExitNotes notes = new ExitNotes(directory);
        for (int i = 0; i < ExitNotes.MAX_NOTES; i++) {
            notes.keep(new ExitCall(KEY, 3, NODE, i));
        }
        assertThrows(IOException.class, () -> notes.keep(new ExitCall(KEY, 3, NODE, ExitNotes.MAX_NOTES)));
        assertEquals(ExitNotes.MAX_NOTES, notes().size());
    }

    private NodeExits exits(Function<ExitCall, CompletionStage<Void>> reports) {
        return new NodeExits(NODE, directory, reports, clock);
    }

    private CompletionStage<Void> noted(ExitCall call) {
        reported.add(call);
        return CompletableFuture.completedFuture(null);
    }

    private List<ExitCall> notes() {
        try {
            return new ExitNotes(directory).all();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
