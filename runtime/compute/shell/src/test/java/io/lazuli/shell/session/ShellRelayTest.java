package io.lazuli.shell.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.api.Duplex;
import io.lazuli.api.shell.ShellApi;
import io.lazuli.api.shell.ShellFrame;
import io.lazuli.api.shell.ShellFrame.Exit;
import io.lazuli.spec.instance.InstanceKey;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** The test is both the client and the compute node. */
class ShellRelayTest {

    private static final ActorTestKit KIT =
            ActorTestKit.create(ManualTime.config().withFallback(ConfigFactory.parseString(
                    "pekko.actor.testkit.typed.single-expect-default = 60 s")));
    private static final ShellFrame INPUT = new ShellFrame.Input(new byte[1]);
    private static final ShellTarget.State PLACED =
            new ShellTarget.Placed(KIT.system().address(), new ShellRequest.Attach(new InstanceKey("shop", "web", 1), 1, ""));

    private final TestProbe<ShellSupervisor.Command> supervisor = KIT.createTestProbe();
    private final TestProbe<ShellPacket> session = KIT.createTestProbe();
    private final PacketLink link = new PacketLink(session.ref());
    private final CompletableFuture<Void> abandoned = new CompletableFuture<>();
    private ActorRef<ShellRelay.Command> relay;
    private Duplex client;

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void aClientThatExceedsItsWindowEndsItsCommand() {
        start();
        for (int i = 0; i < ShellFrame.WINDOW_FRAMES; i++) {
            write(INPUT);
            assertInstanceOf(ShellFrame.Input.class, atSession());
        }
        // An acknowledgement counts only when the client has read it.
        link.send(new ShellFrame.Ack());
        write(INPUT);
        assertProblem("beyond its window", atSession());
    }

    @Test
    void outputCannotBeAcknowledgedUnread() {
        start();
        link.send(new ShellFrame.Output(false, new byte[1]));
        write(new ShellFrame.Ack());
        assertProblem("beyond its window", atSession());
    }

    @Test
    void onlyTheLastSizeIsPassedOnAndBeforeLaterInput() {
        start();
        IntStream.rangeClosed(1, 50).forEach(columns -> write(new ShellFrame.Resize(columns, 24)));
        write(INPUT);
        assertEquals(new ShellFrame.Resize(50, 24), atSession());
        assertInstanceOf(ShellFrame.Input.class, atSession());
    }

    @Test
    void aLostPacketIsNeverFollowedBySuccess() {
        start();
        relay.tell(new ShellPacket(2, new Exit(0, "").encode(), session.ref()));
        assertProblem("was lost", read());
    }

    @Test
    void theClientHearsOfASilentNode() {
        start();
        pass(PacketLink.MAX_SILENT_INTERVALS + 1);
        assertProblem("node was lost", read());
    }

    @Test
    void theClientHearsOfASessionThatHasDied() {
        start();
        session.stop();
        assertProblem("node was lost", read());
    }

    @Test
    void aSilentClientEndsItsCommandAndAnIdleOneDoesNot() {
        start();
        for (int i = 0; i <= 3 * ShellApi.MAX_SILENT_INTERVALS; i++) {
            if (i <= 2 * ShellApi.MAX_SILENT_INTERVALS) {
                write(new ShellFrame.Heartbeat());
            }
            link.send(new ShellFrame.Heartbeat());
            pass(1);
            assertEquals(new ShellFrame.Heartbeat(), atSession());
        }
        assertProblem("client has gone", atSession());
        assertThrows(CompletionException.class, this::read);
    }

    @Test
    void aRunThatWaitsSaysWhyAndIsStoppedWithItsClient() {
        connect(new ShellTarget.Pending("no room"));
        assertEquals(new ShellFrame.Waiting("no room"), read());
        client.close();
        abandoned.orTimeout(1, TimeUnit.MINUTES).join();
    }

    @Test
    void aRunThatEndsBeforeItsStartSaysWhy() {
        connect(new ShellTarget.Ended("no package"));
        assertProblem("no package", read());
    }

    @Test
    void aComputeNodeEndsTheCommandOfASilentEdgeNode() {
        TestProbe<ShellPacket> edge = KIT.createTestProbe();
        ShellRequest request = ((ShellTarget.Placed) PLACED).request();
        ActorRef<ShellSession.Command> compute = KIT.spawn(
                ShellSession.create(new ShellSupervisor.Open(request, Optional.empty(), edge.ref()), CompletableFuture::new));
        edge.receiveMessage();
        for (int i = 0; i <= PacketLink.MAX_SILENT_INTERVALS; i++) {
            compute.tell(ShellSession.Event.HEARTBEAT);
            edge.receiveMessage();
        }
        edge.expectTerminated(compute);
    }

    private void connect(ShellTarget.State state) {
        TestProbe<Duplex> answers = KIT.createTestProbe();
        ShellTarget target = new ShellTarget() {
            @Override
            public CompletionStage<ShellTarget.State> state() {
                return CompletableFuture.completedStage(state);
            }

            @Override
            public void abandon() {
                abandoned.complete(null);
            }
        };
        relay = KIT.spawn(ShellRelay.create(
                new ShellSupervisor.Connect(target, Optional.empty(), answers.ref()), node -> supervisor.ref()));
        client = answers.receiveMessage();
    }

    private void start() {
        connect(PLACED);
        CompletionStage<Optional<byte[]>> first = client.read();
        link.connect(supervisor.expectMessageClass(ShellSupervisor.Open.class).relay());
        link.send(new ShellFrame.Started());
        assertEquals(Optional.of(new ShellFrame.Started()), await(first).flatMap(ShellFrame::decode));
    }

    private void pass(int intervals) {
        IntStream.range(0, intervals).forEach(interval -> relay.tell(ShellRelay.Event.HEARTBEAT));
    }

    private void write(ShellFrame frame) {
        await(client.write(frame.encode()));
    }

    private ShellFrame read() {
        ShellFrame frame = await(client.read()).flatMap(ShellFrame::decode).orElseThrow();
        return frame instanceof ShellFrame.Heartbeat ? read() : frame;
    }

    private ShellFrame atSession() {
        return link.receive(session.receiveMessage());
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
    }

    private static void assertProblem(String words, ShellFrame frame) {
        assertTrue(frame instanceof Exit exit && exit.code() == Exit.FAILED && exit.problem().contains(words), frame.toString());
    }
}
