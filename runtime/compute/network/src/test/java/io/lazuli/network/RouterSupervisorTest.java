package io.lazuli.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.Clock;
import io.lazuli.net.listen.DescriptorBudget;
import io.lazuli.network.names.ResolverFile;
import io.lazuli.network.router.RouterMain;
import io.lazuli.service.NodeGuardian;
import io.lazuli.service.network.NetworkPolicy;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Real routers without sandboxes, below the guardian of a node. */
@Needs(Prerequisite.ROUTER)
@Timeout(120)
class RouterSupervisorTest {

    private static final NetworkSettings SETTINGS = NetworkSettings.of(ConfigFactory.defaultReference());

    private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("pekko.actor.provider = local"));
    private final BlockingQueue<SandboxRouter> started = new LinkedBlockingQueue<>();
    private final RouterSupervisor supervisor = new RouterSupervisor(this::startRouter, Thread.ofPlatform().daemon()::start);
    private volatile boolean programsAreMissing;
    private ActorRef<RouterSupervisor.Require> actor;

    @BeforeEach
    void start() {
        TestProbe<ActorRef<RouterSupervisor.Require>> spawned = kit.createTestProbe();
        kit.spawn(NodeGuardian.create())
                .tell(new NodeGuardian.Spawn<>(supervisor.behavior(), "router", Props.empty(), spawned.ref()));
        actor = spawned.receiveMessage(Duration.ofMinutes(1));
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
        supervisor.close();
    }

    @Test
    void aKilledProcessComesBackWithoutARequest() throws Exception {
        List<ProcessHandle> others = ProcessHandle.current().children().toList();
        SandboxRouter first = require();
        assertSame(first, started.take());
        assertSame(first, require());

        ProcessHandle.current().children().filter(child -> !others.contains(child))
                .filter(child -> child.info().commandLine().orElse("").contains(RouterMain.class.getName()))
                .findAny().orElseThrow().destroyForcibly();

        SandboxRouter second = started.take();
        assertTrue(second.isAlive() && !first.isAlive());
        assertSame(second, require());
    }

    @Test
    void aRouterWhoseThreadHasEndedIsReplacedForTheNextRequest() throws Exception {
        SandboxRouter first = require();

        first.loops.next().shutdownGracefully(0, 0, TimeUnit.SECONDS).await();
        first.ended().toCompletableFuture().get();

        assertTrue(require().isAlive());
    }

    @Test
    void aStartThatFailsNamesItsCauseAndTheNextRequestRepeatsIt() throws Exception {
        programsAreMissing = true;
        assertEquals("programs are missing", assertThrows(ExecutionException.class, this::require).getCause().getMessage());

        programsAreMissing = false;
        SandboxRouter router = require();

        kit.shutdownTestKit();
        supervisor.close();
        assertTrue(router.ended().toCompletableFuture().get().contains("has ended"));
    }

    private SandboxRouter require() throws InterruptedException, ExecutionException {
        return RouterSupervisor.require(actor).get();
    }

    private SandboxRouter startRouter() {
        try {
            if (programsAreMissing) {
                throw new IOException("programs are missing");
            }
            SandboxRouter router = SandboxRouter.start(
                    new Surroundings(SETTINGS, () -> null, new InetSocketAddress("127.0.0.1", 1),
                            new InstanceConnector(SETTINGS.range()), new DescriptorBudget(), new LongAdder(), Clock.system()),
                    new Reach(NetworkPolicy.INITIAL, Set.of(), Set.of(), Map.of(),
                            new ResolverFile(List.of(), List.of(), List.of()), false));
            started.add(router);
            return router;
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }
}
