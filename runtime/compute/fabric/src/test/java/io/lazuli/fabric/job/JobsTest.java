package io.lazuli.fabric.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.JobService.RunInfo;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.RunResult;
import io.lazuli.spec.agent.RunResult.State;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.Sizing;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.persistence.testkit.ProcessingSuccess;
import org.apache.pekko.persistence.testkit.StorageFailure;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Area.ROLES)
class JobsTest extends JobCloud {

    private static final JobOptions NIGHTLY = new JobOptions("30 2 * * *", "Europe/Berlin", 1, false, 0);

    @Test
    void aRunWaitsForTheMemoryThatAnotherHas() throws IOException {
        addNode();
        RoleSpec plain = job("report", 0, new JobOptions("", "UTC", 0, true, 0), "true");
        deploy(new RoleSpec(plain.name(), plain.kind(), "", plain.isolation(), 16, 60_000, plain.settings(), 0,
                plain.options().with("sizing", new Sizing(ScaleRule.NONE, new Resources(60, 0), false))));
        Files.createFile(file("hold"));
        get(jobs.start(NAME, "report", "first", List.of()));
        get(jobs.start(NAME, "report", "second", List.of()));
        awaitLog("report", 1, "begun");
        await(() -> runs().get(1).result(),
                RunResult.of(State.PENDING, "no room for 60 MiB of memory: node-1 has 40 of 100 MiB free")::equals);
        Files.delete(file("hold"));
        awaitRun(2, State.SUCCEEDED);
    }

    @Test
    void aNightlyJobStartsOnceEachNightOverSummerTimeAndTheDeathOfItsNode() throws IOException {
        NodeId first = addNode();
        deploy(job("report", 0, NIGHTLY, "true"));
        night("2026-03-28T02:30+01:00", State.SUCCEEDED);
        night("2026-03-29T03:00+02:00", State.SUCCEEDED);

        // The only node dies just before its time, and nobody has noticed.
        killNode(first);
        night("2026-03-30T02:30+02:00", State.PENDING);
        NodeId second = addNode();
        awaitRun(3, State.SUCCEEDED);
        removeNode(first);

        // The node dies during the run, and the controller with it.
        Files.createFile(file("hold"));
        night("2026-03-31T02:30+02:00", State.RUNNING);
        awaitLog("report", 4, "begun");
        killController();
        killNode(second);
        removeNode(second);
        addNode();
        startController();
        assertEquals(5, awaitRun(4, State.LOST).retriedAs());
        Files.delete(file("hold"));
        clock.advanceMillis(JobRun.MIN_BACKOFF_MILLIS);
        awaitRun(5, State.SUCCEEDED);

        // The cloud is down for the summer.
        killController();
        clock.jumpTo(millis("2026-10-24T12:00+02:00"));
        startController();
        assertEquals(207, awaitRun(6, State.SUCCEEDED).cause().missed());
        night("2026-10-25T02:30+02:00", State.SUCCEEDED);
        clock.jumpTo(millis("2026-10-25T02:30+01:00"));
        assertEquals(7, runs().size());
        night("2026-10-26T02:30+01:00", State.SUCCEEDED);

        assertEquals(IntStream.rangeClosed(1, 8).mapToObj(number -> "shop/report/run-" + number).toList(), starts());
        awaitLog("report", 1, "begun");
        runs().forEach(run -> System.out.printf("%d %s %s %s, attempt %d, %d missed%n", run.number(),
                Instant.ofEpochMilli(run.startedAtMillis()).atZone(ZoneId.of(NIGHTLY.timeZone())).toOffsetDateTime(),
                run.node().orElseThrow(), run.result().state(), run.attempt(), run.cause().missed()));
    }

    @Test
    void everythingRunsOnceThoughTheControllerDiesBeforeAndAfterEachWrite() throws IOException {
        addNode();
        addNode();
        AtomicInteger writes = new AtomicInteger();
        onEachWrite(() -> {
            killController();
            startController();
            return writes.incrementAndGet() % 2 == 0 ? ProcessingSuccess.getInstance() : StorageFailure.create();
        });

        deploy(job("fill", 2, NIGHTLY, "true"), job("migrate", 1, JobOptions.DEFAULT, "true"));
        awaitDeployment(state -> state.current().number() == 1);
        await(() -> get(jobs.list(NAME)).jobs(), known -> !known.isEmpty());
        night("2026-03-28T02:30+01:00", State.SUCCEEDED);
        awaitRun(get(jobs.start(NAME, "fill", "request", List.of())).number(), State.SUCCEEDED);
        remove();

        assertEquals(List.of("shop/migrate/run-1", "shop/fill/run-2", "shop/fill/run-3", "shop/fill/run-4"), starts());
        assertTrue(writes.get() >= 2 * 13, writes + " writes");
    }

    @Test
    void aFailedMigrationEndsTheUpdateWithItsOwnErrorAlsoIfTheJournalFailsOnTheWay() throws IOException {
        addNode();
        AtomicInteger writes = new AtomicInteger();
        onEachWrite(() -> writes.incrementAndGet() == 3 ? StorageFailure.create() : ProcessingSuccess.getInstance());

        deploy(job("migrate", 1, JobOptions.DEFAULT, "echo no such table; exit 3"), job("fill", 2, JobOptions.DEFAULT, "true"));

        assertEquals("job shop/migrate/1 failed: the program exited with code 3; last output: no such table",
                awaitDeployment(state -> state.update().isEmpty()).versions().history().getLast().error());
        assertEquals(List.of("shop/migrate/run-1"), starts());
    }

    @Test
    void aCancelledUpdateStopsItsMigration() throws IOException {
        addNode();
        Files.createFile(file("hold"));
        deploy(job("migrate", 1, NIGHTLY, "true"));
        awaitLog("migrate", 1, "begun");

        ask(new DeploymentRequest.CancelUpdate("cancel", 1));

        assertEquals("its update was cancelled", awaitRun(1, State.STOPPED).result().error());
        assertEquals(1, runs().size());
    }

    @Test
    void aRemovalEndsTheRunsAndTheNextDeploymentOfTheNameInheritsNothing() throws IOException {
        addNode();
        deploy(job("report", 0, NIGHTLY, "trap 'touch stopped; exit' TERM; echo former; while :; do sleep 0.1; done"));
        get(jobs.start(NAME, "report", "request", List.of()));
        awaitLog("report", 1, "former");

        remove();
        assertTrue(Files.exists(file("stopped")));
        clock.advanceMillis(Duration.ofDays(3).toMillis());
        deploy(job("report", 0, NIGHTLY, "true"));

        assertEquals(List.of(), runs());
        get(jobs.start(NAME, "report", "request", List.of()));
        awaitRun(1, State.SUCCEEDED);
        assertEquals(1, get(jobs.read(NAME, "report", 1, 0)).text().lines().count());
    }

    @Test
    void aRunIsDueWithoutAnybodyAsking() throws IOException {
        addNode();
        deploy(job("report", 0, NIGHTLY, "touch done"));

        clock.advanceMillis(Duration.ofDays(1).toMillis());

        await(() -> file("done"), Files::exists);
        assertEquals(1, runs().getFirst().cause().missed());
    }

    @Test
    void aRunKeepsItsPackageThoughNoVersionNeedsIt() throws IOException {
        drain(addNode());
        RoleSpec job = job("report", 0, JobOptions.DEFAULT, "true");
        deploy(job);
        get(jobs.start(NAME, "report", "request", List.of()));
        DeploymentState state = ask(new DeploymentRequest.Get());
        String digest = state.packageDigest();
        while (state.packagesNeeded().contains(digest)) {
            String other = "%064d".formatted(state.revision());
            state = ask(new DeploymentRequest.StartUpdate(other, state.revision(), HistoryEntry.Cause.DEPLOY,
                    new VersionSpec(other, List.of(job), Overrides.NONE), Overrides.NONE, UpdatePolicy.DEFAULT));
            state = ask(new DeploymentRequest.AdvanceUpdate(state.revision()));
        }

        packages.stored.add(Samples.DIGEST);
        awaitCollected(Samples.DIGEST);
        assertTrue(packages.stored.contains(digest));

        get(jobs.stop(NAME, "report", 1));
        awaitCollected(digest);
    }

    private void awaitCollected(String digest) {
        await(() -> {
            clock.advanceMillis(Duration.ofHours(1).toMillis());
            return packages.stored;
        }, stored -> !stored.contains(digest));
    }

    @Test
    void aDrainedNodeGetsNoRun() throws IOException {
        drain(addNode());
        deploy(job("report", 0, JobOptions.DEFAULT, "true"));
        get(jobs.start(NAME, "report", "request", List.of()));

        NodeId other = addNode();

        assertEquals(Optional.of(other.value()), awaitRun(1, State.SUCCEEDED).node());
    }

    /** A coordinator looks at the clock before each answer, so a list shows at once what is due. */
    private void night(String time, State expected) {
        int before = runs().size();
        clock.jumpTo(millis(time) - 1);
        assertEquals(before, runs().size(), "before " + time);
        clock.advanceMillis(1);
        RunInfo run = awaitRun(before + 1, expected);
        assertEquals(millis(time), run.cause().dueMillis());
        assertEquals(0, run.cause().missed());
    }

    private void remove() {
        ask(new DeploymentRequest.Remove());
        awaitDeployment(state -> state.phase() == DeploymentState.Phase.ABSENT);
    }

    private List<String> starts() throws IOException {
        return Files.readAllLines(file("starts"));
    }
}
