package io.lazuli.builder.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.builder.work.BuildOutcome;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Blocking;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class BuildRunnerTest implements BuildRunner.Machine {

    private static final ActorTestKit KIT = ActorTestKit.create(ConfigFactory.parseString("pekko.actor.provider = local"));

    private record Started(String name, CompletableFuture<BuildOutcome<BuildProduct>> outcome, BuildExecution execution) {}

    private final CatalogFixture cloud = new CatalogFixture();
    private final BuildLogStore logs = new BuildLogStore(cloud.store(), "one");
    private final BlockingQueue<Started> started = new LinkedBlockingQueue<>();
    private final Semaphore polls = new Semaphore(0);
    private final Semaphore refusals = new Semaphore(0);
    private final ActorRef<BuildRunner.Command> runner = runnerWith(1);
    private volatile boolean full;
    private volatile boolean ignoresStops;

    @AfterAll
    static void close() {
        KIT.shutdownTestKit();
    }

    @Test
    void aBuildWaitsForTheSlotAndAResultOutlastsAFailover() throws InterruptedException {
        BuildRecord first = cloud.queue("red", "a", "one");
        BuildRecord second = cloud.queue("red", "b", "one");
        Started running = wakeAndTake();
        assertEquals(List.of(BuildState.RUNNING, BuildState.QUEUED), cloud.states(first, second));

        cloud.store().failCommitAfter(0, false);
        running.outcome().complete(new BuildOutcome.Succeeded<>(CatalogFixture.PRODUCT));

        assertEquals("b", started.take().name());
        assertEquals(Optional.of(CatalogFixture.PRODUCT), cloud.catalog().product(first));
        assertEquals("last line\n", logs.read(cloud.now(first), 0).text());
    }

    @Test
    void aStopReachesTheNodeAlsoIfItsMessageIsLost() throws InterruptedException {
        BuildRecord build = cloud.queue("red", "a", "one");
        Started running = wakeAndTake();

        cloud.catalog().stop(build, "enough");
        Blocking.await(running.execution().ended());

        assertEquals("enough", cloud.now(build).reason());
    }

    @Test
    void aNodeThatHasRestartedOrStopsLosesItsBuildsAndLeavesTheQueue() throws InterruptedException {
        BuildRecord before = cloud.run("red", "a", "one");
        BuildRecord running = cloud.queue("red", "b", "one");
        BuildRecord queued = cloud.queue("red", "c", "one");
        wakeAndTake();

        Blocking.await(Asking.ask(runner, BuildRunner.Leave::new, Duration.ofMinutes(1), KIT.system()));

        assertEquals(List.of(BuildState.LOST, BuildState.LOST, BuildState.QUEUED), cloud.states(before, running, queued));
    }

    @Test
    void aFullNodeTakesNothingUntilItHasSpace() throws InterruptedException {
        full = true;
        BuildRecord build = cloud.queue("red", "a", "one");
        runner.tell(new BuildRunner.Wake(KIT.system().ignoreRef()));
        refusals.acquire();
        assertEquals(build, cloud.now(build));

        full = false;
        assertEquals("a", wakeAndTake().name());
    }

    @Test
    void aProjectThatFillsTheQueueLeavesAnotherItsSlotOnTheOnlyNode() throws InterruptedException {
        cloud.sharing().addAll(Set.of("red", "blue"));
        ActorRef<BuildRunner.Command> withTwo = runnerWith(2);
        cloud.queue("red", "a", "one");
        BuildRecord second = cloud.queue("red", "b", "one");
        Started first = wakeAndTake(withTwo);
        polls.acquire(2);

        assertTrue(BuildQueue.obstacle(cloud.now(second), cloud.catalog().unfinished(), cloud::sharing)
                .endsWith("reserved for other projects"));
        cloud.queue("blue", "c", "one");
        assertEquals("c", wakeAndTake(withTwo).name());
        first.outcome().complete(new BuildOutcome.Succeeded<>(CatalogFixture.PRODUCT));
        assertEquals("b", started.take().name());
    }

    @Test
    void aSupersededBuildCountsForItsProjectUntilItsProcessesAreGone() throws InterruptedException {
        cloud.sharing().addAll(Set.of("red", "blue"));
        ignoresStops = true;
        ActorRef<BuildRunner.Command> withTwo = runnerWith(2);
        cloud.queue("red", "a", "one");
        wakeAndTake(withTwo);
        cloud.queue("red", "a", "one");
        cloud.queue("blue", "c", "one");

        assertEquals("c", wakeAndTake(withTwo).name());
    }

    @Test
    void theOnlyProjectGetsAllSlots() throws InterruptedException {
        cloud.sharing().add("red");
        cloud.queue("red", "a", "one");
        cloud.queue("red", "b", "one");

        assertEquals(List.of("a", "b"), List.of(wakeAndTake(runnerWith(2)).name(), started.take().name()));
    }

    private ActorRef<BuildRunner.Command> runnerWith(int slots) {
        return KIT.spawn(BuildRunner.create(new BuildRunner.Needs("one", slots, () -> {
            polls.release();
            return cloud.sharing();
        }, cloud.catalog(), this, cloud.clock())));
    }

    private Started wakeAndTake() throws InterruptedException {
        return wakeAndTake(runner);
    }

    private Started wakeAndTake(ActorRef<BuildRunner.Command> woken) throws InterruptedException {
        woken.tell(new BuildRunner.Wake(KIT.system().ignoreRef()));
        return started.take();
    }

    @Override
    public BuildOffer offer(BuildNeeds needs) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean acceptsBuilds() {
        boolean refuses = full;
        refusals.release(refuses ? 1 : 0);
        return !refuses;
    }

    @Override
    public BuildRunner.Execution start(BuildRecord build) {
        CompletableFuture<BuildOutcome<BuildProduct>> outcome = new CompletableFuture<>();
        BuildExecution execution = new BuildExecution(build, cloud.catalog(), logs, () -> { }, (same, lines, stop) -> {
            if (!ignoresStops) {
                stop.thenRun(() -> outcome.complete(new BuildOutcome.Stopped<>()));
            }
            return outcome.whenComplete((ended, failure) -> lines.accept("last line")).join();
        });
        started.add(new Started(build.deployment(), outcome, execution));
        return execution;
    }
}
