package io.lazuli.volume.keeper;

import static io.lazuli.volume.keeper.KeeperCloud.DATA;
import static io.lazuli.volume.keeper.KeeperCloud.KEY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.host.volume.InstanceVolumes.Obstacle;
import io.lazuli.kernel.Clock;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.volume.keeper.SnapshotEndpoint.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Real keepers below their actors, with a program on the volume. The clock stands still, so no snapshot is periodic. */
@EnabledOnOs(OS.LINUX)
@Timeout(60)
class KeeperRunnerTest {

    private static final ActorTestKit KIT = ActorTestKit.create(ConfigFactory.parseString("pekko.actor.provider = local"));
    private static final Duration SNAPSHOT_INTERVAL = Duration.ofMillis(10);
    private static final InstanceSpec SPEC = KeeperCloud.version(1);

    private final Program program = new Program();
    private final AtomicBoolean actorShallFail = new AtomicBoolean();
    private final Semaphore actorFailures = new Semaphore(0);
    private final Semaphore obstacleChanges = new Semaphore(0);
    private final CompletableFuture<Void> passMayGoOn = new CompletableFuture<>();
    private KeeperCloud cloud;
    private VolumeKeepers keepers;
    private InstanceVolumes.Attachment attachment;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        cloud = new KeeperCloud(directory);
        KeeperContext usual = cloud.node("first").context();
        keepers = new VolumeKeepers(new KeeperContext(usual.node(), usual.directory(), usual.catalog(), usual.packs(),
                usual.isLiving(), usual.layouts(), new FailingClock(), usual.ids(), SNAPSHOT_INTERVAL, usual.periodicSnapshots(),
                usual.level(), usual.locks(), usual.life()), KIT.system());
        keepers.onChange(obstacleChanges::release);
        keepers.assign(List.of(SPEC));
        attachment = keepers.attach(SPEC, program);
        assertEquals("", storeChanges().get().problem());
        write("one");
    }

    @AfterEach
    void stop() {
        passMayGoOn.complete(null);
        keepers.close();
        cloud.close();
    }

    @AfterAll
    static void stopActors() {
        KIT.shutdownTestKit();
    }

    @Test
    void aPassThatDiesLetsItsProgramGoOnAndTheLastSnapshotIsStillStored() throws Exception {
        program.inNextPause.set(() -> {
            throw new StackOverflowError("a bug in a pass");
        });

        assertEquals(Reply.failed("its snapshot has failed on first"), storeChanges().get());

        assertEquals(0, program.openPauses.get());
        assertEquals(Optional.empty(), keepers.obstacle(SPEC));
        write("last");
        attachment.close();
        keepers.flush().toCompletableFuture().get();
        assertEquals("last", newestText());
    }

    @Test
    void aRestartDuringAPassStartsNoSecondOneAndLosesNoCaller() throws Exception {
        CompletableFuture<Reply> served = holdAPass();
        CompletableFuture<Reply> waiting = storeChanges();
        CompletableFuture<Void> flushed = keepers.flush().toCompletableFuture();

        // The second failure shows that the restarted actor has taken further messages.
        for (int failures = 0; failures < 2; failures++) {
            actorShallFail.set(true);
            keepers.wake(KEY);
            actorFailures.acquire();
        }

        assertFalse(waiting.isDone() || flushed.isDone());
        passMayGoOn.complete(null);
        assertEquals(List.of(cloud.volume().home().token()), served.get().storedTokens());
        assertEquals(served.get(), waiting.get());
        flushed.get();
        assertEquals("one", newestText());
        assertEquals(1, program.mostOpenPauses.get());
        assertEquals(Set.of("volume-"), program.pausingThreads);
    }

    @Test
    void aFailoverStopsTheProgramWhileAPassHangs() throws Exception {
        var unused = holdAPass();
        cloud.changeHome(VolumeHome::released);
        cloud.advance(Duration.ofMinutes(1));

        while (keepers.obstacle(SPEC).isEmpty()) {
            obstacleChanges.acquire();
        }

        assertEquals(Obstacle.Kind.STOP, keepers.obstacle(SPEC).orElseThrow().kind());
    }

    @Test
    void anOverloadedKeeperRefusesBackupsButNotTheEndOfItsNode() throws Exception {
        var unused = holdAPass();
        List<CompletableFuture<Reply>> replies =
                Stream.generate(this::storeChanges).limit(KeeperRunner.MAX_PENDING_REQUESTS).toList();
        CompletableFuture<Void> flushed = keepers.flush().toCompletableFuture();

        assertTrue(replies.getLast().get().problem().contains("busy"));
        passMayGoOn.complete(null);
        flushed.get();
        assertEquals("", replies.getFirst().get().problem());
        assertEquals("", storeChanges().get().problem());
    }

    @Test
    void aKeeperWithoutVolumesRetiresAndTheNextRequestGetsANewOne() throws Exception {
        InstanceKey other = new InstanceKey("other", "web", 0);
        long actors = keeperActors();
        for (int round = 0; round < 3; round++) {
            assertEquals(new Reply(List.of(), ""), keepers.storeChanges(other).toCompletableFuture().get());
            KIT.createTestProbe().awaitAssert(Duration.ofSeconds(30), Duration.ofMillis(10), () -> {
                assertTrue(keeperActors() <= actors);
                return null;
            });
        }
    }

    private static long keeperActors() {
        return KIT.system().printTree().lines().filter(line -> line.contains("volume-keeper-")).count();
    }

    /** Returns when the pass for a backup has paused the program. */
    private CompletableFuture<Reply> holdAPass() throws Exception {
        CompletableFuture<Void> paused = new CompletableFuture<>();
        program.inNextPause.set(() -> {
            paused.complete(null);
            passMayGoOn.join();
        });
        CompletableFuture<Reply> reply = storeChanges();
        paused.get();
        return reply;
    }

    private CompletableFuture<Reply> storeChanges() {
        return keepers.storeChanges(KEY).toCompletableFuture();
    }

    private void write(String text) throws IOException {
        Files.writeString(attachment.directoryOf(DATA).resolve("page"), text);
    }

    private String newestText() throws IOException {
        return cloud.textOf(cloud.volume().newest().orElseThrow());
    }

    /** It fails once for an actor, when the test asks for that. */
    private final class FailingClock implements Clock {

        @Override
        public long epochMillis() {
            return cloud.epochMillis();
        }

        @Override
        public long nanos() {
            if (Thread.currentThread().getName().contains("dispatcher") && actorShallFail.getAndSet(false)) {
                actorFailures.release();
                throw new IllegalStateException("a bug in the actor");
            }
            return cloud.nanos();
        }
    }

    private static final class Program implements InstanceVolumes.User {
        final AtomicReference<Runnable> inNextPause = new AtomicReference<>(() -> { });
        final AtomicInteger openPauses = new AtomicInteger();
        final AtomicInteger mostOpenPauses = new AtomicInteger();
        /** Their names without numbers. */
        final Set<String> pausingThreads = ConcurrentHashMap.newKeySet();

        @Override
        public void seed(VolumeMount mount, Path empty) throws IOException {
            Files.writeString(empty.resolve("page"), "seed");
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void evict(String reason) {
            throw new AssertionError("only jobs are evicted: " + reason);
        }

        @Override
        public Set<Long> pids() {
            return Set.of();
        }

        @Override
        public Pause pause() {
            mostOpenPauses.accumulateAndGet(openPauses.incrementAndGet(), Math::max);
            pausingThreads.add(Thread.currentThread().getName().replaceAll("\\d", ""));
            return new Pause() {
                @Override
                public boolean hasHeld() {
                    inNextPause.getAndSet(() -> { }).run();
                    return true;
                }

                @Override
                public void close() {
                    openPauses.decrementAndGet();
                }
            };
        }
    }
}
