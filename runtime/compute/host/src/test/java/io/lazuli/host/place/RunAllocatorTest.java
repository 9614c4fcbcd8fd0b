package io.lazuli.host.place;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.code.CodePlace;
import io.lazuli.host.link.LinkServer;
import io.lazuli.host.link.NodeServices;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ports.PortPool;
import io.lazuli.kernel.ports.PortSettings;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.RoleNetwork;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunAllocatorTest {

    private static final PortSettings RANGE = new PortSettings(20_000, 24_999, 0);
    private static final InstanceSpec WORKER =
            new InstanceSpec(InstanceKey.parse("d/r/0"), 1, "", RoleKind.WORKER, "W", Isolation.SERVICE, Map.of(), 0, 64);

    @TempDir
    Path directory;

    @Test
    void noNodeGetsAPortThatIsReservedRestingOrListenedOn() throws IOException {
        List<Runnable> resting = new ArrayList<>();
        PortPool node = new PortPool(RANGE, new Random(1), resting::add);
        DatagramSocket reservation = node.reserve();
        int port = reservation.getLocalPort();
        PortPool other = new PortPool(new PortSettings(port, port, 0), new Random(1), Runnable::run);
        assertTrue(assertThrows(IllegalStateException.class, other::reserve).getMessage().contains("lazuli.host.ports"));
        node.release(reservation);
        assertThrows(IllegalStateException.class, other::reserve);
        try (ServerSocket stranger = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            resting.forEach(Runnable::run);
            assertThrows(IllegalStateException.class, other::reserve);
        }
        try (DatagramSocket again = other.reserve()) {
            assertEquals(port, again.getLocalPort());
        }
    }

    @Test
    void aDirectoryGoesWithItsRunOrAfterACrashButNotWhatItLinksTo() throws IOException {
        Path outside = Files.createFile(Files.createDirectory(directory.resolve("outside")).resolve("kept"));
        RunAllocator allocator = startNode();
        CompletionStage<CodePlace> ending = allocator.take(WORKER);
        Path first = ending.toCompletableFuture().join().makeWorkDirectory();
        Path second = allocator.take(WORKER).toCompletableFuture().join().makeWorkDirectory();
        Files.createSymbolicLink(first.resolve("link"), outside.getParent());
        assertTrue(first.toFile().setWritable(false));
        allocator.release(ending);
        assertEquals(List.of(false, true, true), Stream.of(first, second, outside).map(Files::exists).toList());
        Path leftByCrash = Files.createDirectory(second.resolveSibling("d.r.0-left"));
        startNode();
        assertFalse(Files.exists(leftByCrash));
    }

    @Test
    void aTreeThatIsDeeperThanAnyPathIsRemoved() throws IOException {
        RunAllocator allocator = startNode();
        CompletionStage<CodePlace> ending = allocator.take(WORKER);
        Path work = ending.toCompletableFuture().join().makeWorkDirectory();
        Path tree = Files.createDirectory(work.resolve("tree"));
        for (int depth = 0; depth < 40; depth++) {
            Path above = Files.createDirectory(work.resolve("level-" + depth));
            Files.move(tree, above.resolve("x".repeat(250)));
            tree = above;
        }
        allocator.release(ending);
        assertFalse(Files.exists(work));
    }

    @Test
    void aLateReleaseByAnEndedAgentSparesTheRunsOfItsSuccessor() throws IOException {
        RunAllocator ended = startNode();
        CompletionStage<CodePlace> old = ended.take(WORKER);
        Path inUse = startNode().take(WORKER).toCompletableFuture().join().makeWorkDirectory();
        ended.release(old);
        assertTrue(Files.exists(inUse));
    }

    private RunAllocator startNode() {
        RoleNetwork network = new RoleNetwork("127.0.0.1", URI.create("http://127.0.0.1:1"));
        return new RunAllocator(RANGE, network, new FormatLevel(), new LinkServer(NodeServices.NONE),
                directory.resolve("instances"), Runnable::run);
    }
}
