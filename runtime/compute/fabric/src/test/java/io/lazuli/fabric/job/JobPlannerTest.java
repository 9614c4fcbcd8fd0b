package io.lazuli.fabric.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.BuildOrigin;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.ImageSamples;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Readiness;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.Work;
import io.lazuli.fabric.deployment.BuildLedger;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.ImageSupport;
import io.lazuli.spec.agent.JobProtocol.RunReport;
import io.lazuli.spec.agent.JobProtocol.RunStatus;
import io.lazuli.spec.agent.LogTail;
import io.lazuli.spec.agent.RunResult;
import io.lazuli.spec.agent.RunResult.State;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.instance.VolumeVersion;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.ImageProcess;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.role.VolumeOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JobPlannerTest {

    private static final long HOUR_MILLIS = 3_600_000;
    private static final NodeId NODE = Samples.node(1);
    private static final RunReport OFFER = new RunReport(NODE, "runner", true, List.of());

    private JobCoordinatorState state = JobCoordinatorState.EMPTY;
    private JobView view;
    private long nowMillis = 1_000;

    @Test
    void aBuiltDeploymentThatIsHeardOfLateKeepsItsFirstScheduledTime() {
        deploy("@hourly", 0, false);
        DeploymentEvent built = new DeploymentEvent.BuildsChanged(BuildLedger.of(view.deployment()), new BuildOrigin(1, ""));
        view = new JobView(view.deployment().apply(built), view.cloud());
        after(HOUR_MILLIS);
        assertStates(State.RUNNING);
    }

    @Test
    void aMigrationWaitsForItsRoundAndForItsDependencies() {
        DeploymentState shop = changed(DeploymentState.absent("shop"), new DeploymentRequest.Deploy("first", "v1", List.of(
                ImageSamples.roles("""
                        init { kind = job, image = a }, db { kind = worker, image = a, depends-on = init }
                        migrate { kind = job, image = a, depends-on = db }, app { kind = worker, image = a, depends-on = migrate }
                        """)), Overrides.NONE));
        Readiness firstRound = new Readiness(shop.revision(), Set.of(), Set.of(), Set.of());
        seeImages(shop, firstRound);
        report(State.SUCCEEDED);
        assertStates(State.SUCCEEDED);
        shop = changed(shop, new JobPlanner(state, view, nowMillis).plan().orElseThrow());
        seeImages(shop, firstRound);
        seeImages(shop, new Readiness(shop.revision(), Set.of("db"), Set.of(), Set.of()));
        assertEquals("waiting for role 'db' to be Ready", view.shownResult(state.runs().getLast()).error());
        seeImages(shop, new Readiness(shop.revision(), Set.of(), Set.of(), Set.of()));
        assertStates(State.SUCCEEDED, State.RUNNING);
    }

    @Test
    void theWordsOfARunReplaceTheCommandOfAnImage() {
        RoleSpec db = ImageSamples.roles("db { kind = worker, image = a, entrypoint = e, command = c, volumes.d.path = /d }")[0];
        seeImages(Samples.deployed("shop", db), new Readiness(1, Set.of(), Set.of(), Set.of()));
        assertRefused("twice on one volume", start("db", "first"));
        List<String> words = List.of("--check", "$(date)");
        ask(new JobRequest.StartRun("db", "second", words));
        after(0);
        JobRun run = state.runs().getLast();
        assertEquals(List.of(NODE), view.openNodes(run));
        assertEquals(words, OneOffs.asAsked(run).arguments());
        assertEquals(List.of(), run.order(view).arguments());
        assertEquals(List.of("--check", "$$(date)"), run.role().options().command());
        assertEquals(db.options().image(), run.role().options().image());
    }

    @Test
    void theWordsOfAnInteractiveRunAreACommandForEveryKindOfRole() {
        deploy("", 3, false);
        for (String role : List.of("job", "worker", "web")) {
            assertRefused("name of a program", startInteractive(role));
            startInteractive(role, "sh", "-x");
            after(0);
            JobRun run = state.runs().getLast();
            assertTrue(run.order(view).interactive());
            assertEquals(Isolation.PROCESS, run.role().isolation());
            assertEquals(List.of("sh"), run.role().options().command());
            assertEquals(List.of("-x"), run.order(view).arguments());
            assertEquals(List.of("sh", "-x"), OneOffs.asAsked(run).arguments());
            report(State.FAILED);
        }
        assertStates(State.FAILED, State.FAILED, State.FAILED);
    }

    @Test
    void anInteractiveRunOfAnImageHasNoEntrypointButThatOfItsProfile() {
        RoleSpec job = ImageSamples.roles("job { kind = job, image = a, entrypoint = e, user = u, timeout = 5 s }")[0];
        RoleOptions run = OneOffs.interactive(job, List.of("sh", "$(date)")).options();
        assertEquals(new ImageProcess(true, List.of(), "", "u", ""), run.image().process());
        assertEquals(List.of("sh", "$$(date)"), run.command());
        assertEquals(0, run.job().timeoutMillis());

        ImageOptions built = ImageOptions.of(ImageOptions.BUILT_IN + "node:22", run.image().digest(), Map.of(), 0);
        assertEquals(built, OneOffs.interactive(job.withOptions(run.withImage(built)), List.of("sh")).options().image());
    }

    @Test
    void anInteractiveRunNeitherHoldsUpNorMendsItsJob() {
        deploy("@hourly", 0, false);
        startInteractive("job", "sh");
        after(0);
        after(HOUR_MILLIS);
        assertStates(State.RUNNING, State.RUNNING);
        report(State.FAILED);
        for (int i = 0; i < JobPlanner.KEPT_RUNS_PER_ROLE; i++) {
            startInteractive("job", "sh");
            after(1);
            report(State.SUCCEEDED);
        }
        after(JobPlanner.MIN_KEEP_MILLIS);
        assertEquals(1, setbacks().size());
    }

    @Test
    void anInteractiveRunStartsBesideItsJobAndWaitsForANodeOnlySoLong() {
        running(0);
        startInteractive("job", "sh");
        assertStates(State.RUNNING, State.PENDING);
        after(JobPlanner.MAX_PENDING_INTERACTIVE_MILLIS);
        assertStates(State.RUNNING, State.STOPPED);
    }

    @Test
    void timesThatPassDuringARunAreCaughtUpOnceAfterIt() {
        deploy("@hourly", 0, false);
        IntStream.range(0, 4).forEach(hour -> after(HOUR_MILLIS));
        after(ScheduleCursor.LATE_MILLIS);
        assertStates(State.RUNNING);

        report(State.SUCCEEDED);
        report(State.SUCCEEDED);

        assertStates(State.SUCCEEDED, State.SUCCEEDED);
        assertEquals(3, state.runs().getLast().cause().missed());
    }

    @Test
    void aStoppedDeploymentEndsItsScheduledRunsAndCatchesUpOnNothing() {
        deploy("@hourly", 1, false);
        after(HOUR_MILLIS);
        setStopped(true);
        report(State.STOPPED);
        after(5 * HOUR_MILLIS);
        setStopped(false);
        after(0);
        assertStates(State.STOPPED);

        after(HOUR_MILLIS);

        assertStates(State.STOPPED, State.RUNNING);
        assertEquals(0, state.runs().getLast().cause().missed());
    }

    @Test
    void runsOverlapIfTheyMayUpToALimit() {
        deploy("@hourly", 0, true);

        IntStream.range(0, 50).forEach(hour -> after(HOUR_MILLIS));

        assertEquals(JobPlanner.MAX_ACTIVE_RUNS, state.active().count());
        assertRefused("wait for one", start("job", "a"));
    }

    @Test
    void manyRunsAreLostInSeveralDecisionsSoThatEachFitsIntoTheJournal() {
        deploy("@hourly", 0, true);
        IntStream.rangeClosed(0, JobPlanner.MAX_SAVES).forEach(hour -> after(HOUR_MILLIS));
        decide(planner -> planner.lose(NODE));
        assertEquals(1, state.active().count());
        decide(planner -> planner.lose(NODE));
        assertEquals(0, state.active().count());
    }

    @Test
    void aClockThatIsSetBackRepeatsNothingAndAWrongYearDoesNotSilenceTheJob() {
        deploy("@hourly", 0, true);
        after(9_000 * HOUR_MILLIS);
        after(-HOUR_MILLIS);
        after(HOUR_MILLIS);
        assertStates(State.RUNNING);

        after(-9_000 * HOUR_MILLIS);
        after(HOUR_MILLIS);
        assertStates(State.RUNNING, State.RUNNING);
    }

    @Test
    void aRepeatedRequestStartsOneRunAndOnlyJobsAndWorkersStart() {
        deploy("", 0, false);

        assertEquals(start("job", "a"), start("job", "a"));
        assertRefused("shop/job/1 has not ended", start("job", "b"));
        assertRefused("kind = web", start("web", "c"));
        assertRefused("it has job, web, worker", start("jbo", "d"));
        start("worker", "e");

        assertStates(State.PENDING, State.PENDING);
    }

    @Test
    void aLostRunKeepsItsLogAndIsNotRepeatedWithoutRetries() {
        running(0);
        report(State.RUNNING);

        decide(planner -> planner.lose(NODE));
        report(State.SUCCEEDED);

        assertStates(State.LOST);
        assertEquals("said\n", state.runs().getFirst().log().text());
    }

    @Test
    void retriesBackOffAndComeToAnEnd() {
        running(2);
        report(State.FAILED);
        after(JobRun.MIN_BACKOFF_MILLIS);
        report(State.LOST);
        after(JobRun.MIN_BACKOFF_MILLIS);
        assertStates(State.FAILED, State.LOST, State.PENDING);

        after(JobRun.MIN_BACKOFF_MILLIS);
        report(State.FAILED);
        assertStates(State.FAILED, State.LOST, State.FAILED);
    }

    @Test
    void stoppingARunReachesItsRetryAndEndsTheRetries() {
        running(5);
        report(State.FAILED);
        after(HOUR_MILLIS);

        ask(new JobRequest.StopRun("job", 1));
        decide(planner -> planner.lose(NODE));

        assertStates(State.FAILED, State.LOST);
    }

    @Test
    void aDeclinedRunGetsANewStartWhichTheOldAnswerDoesNotConcern() {
        running(0);
        RunReport declined = report(State.PENDING);

        decide(planner -> planner.hear(declined));

        assertStates(State.RUNNING);
    }

    @Test
    void theRunOfAWorkerHasItsProjectsNetworkAndNoPorts() {
        DeploymentState own = Samples.deployed("shop", Samples.ruledRole("cache", 1, "kind = worker, ports.redis = 6379"))
                .apply(new DeploymentEvent.TenancyChanged(new Tenancy("a", "a", true, true), 0));
        List<NodeId> both = List.of(NODE, Samples.node(2));
        view = new JobView(own, new JobCoordinators.Cloud(
                1, Set.copyOf(both), Map.of(), both, Set.of(), Set.of(Samples.node(2)), JobCoordinators.Grants.NONE, Map.of()));
        assertEquals(List.of(NODE), view.openNodes());
        start("cache", "first");
        after(0);
        InstanceSpec run = state.runs().getFirst().order(view).spec();
        assertTrue(run.tenancy().network());
        assertFalse(run.listens());
    }

    @Test
    void aSandboxedRunAvoidsANodeWithoutASandboxUnlessThereIsNoOther() {
        deploy("", 0, false);
        DeploymentState sandboxed = view.deployment().apply(new DeploymentEvent.TenancyChanged(new Tenancy("a", "a", true), 0));
        List<NodeId> both = List.of(NODE, Samples.node(2));
        view = new JobView(sandboxed, new JobCoordinators.Cloud(1, Set.copyOf(both), Map.of(), both, Set.of(NODE)));
        start("job", "first");
        after(0);
        assertStates(State.PENDING);

        view = new JobView(sandboxed, new JobCoordinators.Cloud(1, Set.copyOf(both), Map.of(), both, Set.copyOf(both)));
        after(0);
        assertTrue(state.runs().getFirst().order(view).spec().tenancy().sandbox());
    }

    @Test
    void aFrequentJobDoesNotPushOutTheResultsOfARareOne() {
        running(0);
        report(State.FAILED);
        for (int run = 0; run < JobPlanner.MAX_KEPT_RUNS + 5; run++) {
            start("worker", "request " + run);
            after(1);
            report(State.SUCCEEDED);
        }
        assertEquals(JobPlanner.MAX_KEPT_RUNS, state.runs().size());

        after(JobPlanner.MIN_KEEP_MILLIS);
        assertEquals(1 + JobPlanner.KEPT_RUNS_PER_ROLE, state.runs().size());
        assertEquals(1, state.runs().getFirst().number());
    }

    @Test
    void aScheduledJobFailsFromItsLastAttemptUntilAPlainRunSucceeds() {
        deploy("@hourly", 1, false);
        after(HOUR_MILLIS);
        report(State.FAILED);
        assertEquals(List.of(), setbacks());
        after(JobRun.MIN_BACKOFF_MILLIS);
        report(State.FAILED);
        assertEquals(List.of(new Work.Problem(Work.Kind.JOB_FAILS, "job", 2, 1, nowMillis, "")), setbacks());

        ask(new JobRequest.StartRun("job", "help", List.of("--help")));
        after(0);
        report(State.SUCCEEDED);
        assertEquals(1, setbacks().size());
        setStopped(true);
        assertEquals(List.of(), setbacks());
        setStopped(false);
        start("job", "plain");
        after(0);
        report(State.SUCCEEDED);
        assertEquals(List.of(), setbacks());
    }

    @Test
    void aRunByHandThatFailsIsNoSetback() {
        deploy("@hourly", 0, false);
        start("job", "a");
        after(0);
        report(State.FAILED);

        assertEquals(List.of(), setbacks());
    }

    @Test
    void aRunThatHangsMakesItsJobLate() {
        deploy("@hourly", 0, false);
        after(HOUR_MILLIS);
        after(HOUR_MILLIS);
        assertEquals(List.of(), setbacks());

        after(WorkReview.LATE_MILLIS);
        assertEquals(List.of(new Work.Problem(Work.Kind.JOB_LATE, "job", 1, 1, 2 * HOUR_MILLIS, "its run 1 has not ended")),
                setbacks());
        report(State.SUCCEEDED);
        assertEquals(List.of(), setbacks());
    }

    @Test
    void aRunHasTheVolumesOfOneInstanceAndSaysWhyItWaitsForThem() {
        deployWithVolumes(Map.of(Samples.key("shop/web/1"), VolumeSite.nowhere("it moves")));
        assertRefused("no instance 2", ask(new JobRequest.StartRun("web", "a", List.of("ls"), Map.of(), 2)));
        ask(new JobRequest.StartRun("web", "b", List.of("ls"), Map.of(), 1));
        after(0);
        assertEquals(RunResult.of(State.PENDING, "it moves"), view.shownResult(state.runs().getLast()));

        deployWithVolumes(Map.of(Samples.key("shop/web/1"), new VolumeSite(Optional.of(NODE), "", false)));
        after(0);
        InstanceSpec spec = state.runs().getLast().order(view).spec();
        assertTrue(spec.hasVolumes());
        assertEquals(Samples.key("shop/web/1"), spec.volumeOwner());
        assertEquals(VolumeVersion.NONE, spec.volumeVersion());
    }

    @Test
    void aNodeLearnsWhetherAnInstanceUsesTheVolumesOfARun() {
        deployWithVolumes(Map.of());
        startInteractive("web", "ls");
        ask(new JobRequest.StartRun("web", "a", List.of("ls")));
        after(0);
        after(0);
        after(HOUR_MILLIS);
        assertEquals(List.of(Optional.empty(), Optional.of(RoleKind.WEB), Optional.of(RoleKind.JOB)),
                state.runs().stream().filter(run -> run.start().isPresent()).map(run -> run.order(view).besideInstance())
                        .toList());
        setStopped(true);
        assertEquals(Optional.empty(), state.runs().get(1).order(view).besideInstance());
    }

    @Test
    void anInstanceThatIsStillStoppingUsesTheVolumesOfARun() {
        deployWithVolumes(Map.of(Samples.key("shop/web/0"), new VolumeSite(Optional.of(NODE), "", true)));
        setStopped(true);
        ask(new JobRequest.StartRun("web", "a", List.of("ls")));
        after(0);
        assertEquals(Optional.of(RoleKind.WEB), state.runs().getLast().order(view).besideInstance());
    }

    @Test
    void aMigrationHasEachInstancesVolumesToItself() {
        deployWithVolumes(Map.of());
        after(HOUR_MILLIS);
        startUpdate();
        after(HOUR_MILLIS);
        assertStates(State.STOPPING);
        report(State.STOPPED);
        assertRefused("migrates the volume", start("job", "by hand"));
        report(State.SUCCEEDED);
        report(State.SUCCEEDED);

        assertEquals(List.of("shop/web/0 0", "shop/web/0 2", "shop/web/1 2"), state.runs().stream()
                .map(run -> run.order(view).spec()).map(spec -> spec.volumeOwner() + " " + spec.volumeVersion().number())
                .toList());
        assertEquals(Optional.of(new DeploymentRequest.AdvanceUpdate(view.deployment().revision())),
                new JobPlanner(state, view, nowMillis).plan());
    }

    @Test
    void aMigrationThatGetsNoNodeEndsItsUpdateUnlessItsVolumeMoves() {
        Map<InstanceKey, VolumeSite> sites = new HashMap<>(Map.of(Samples.key("shop/web/0"), VolumeSite.MOVING));
        deployWithVolumes(sites);
        startUpdate();
        after(0);
        after(HOUR_MILLIS);
        sites.replaceAll((key, site) -> VolumeSite.nowhere("away"));
        after(JobPlanner.MAX_PENDING_MIGRATION_MILLIS - 1);
        assertStates(State.PENDING);
        after(1);
        assertEquals(
                new DeploymentRequest.AbortUpdate(2, "job shop/release/1 failed: it could not be started within 120 s: away"),
                new JobPlanner(state, view, nowMillis).plan().orElseThrow());
    }

    private void startUpdate() {
        DeploymentState old = view.deployment();
        view = new JobView(old.apply(old.decide(new DeploymentRequest.StartUpdate("next", old.revision(),
                HistoryEntry.Cause.DEPLOY, new VersionSpec("v2", old.roles(), Overrides.NONE), Overrides.NONE,
                UpdatePolicy.DEFAULT), 10, nowMillis).event().orElseThrow()), view.cloud());
    }

    private void deployWithVolumes(Map<InstanceKey, VolumeSite> sites) {
        VolumeOptions own = new VolumeOptions(List.of(new VolumeMount("data", "data", 1_000)), false, "", 0);
        RoleOptions hourly =
                new RoleOptions(List.of(), "", 0, 0, List.of(), true, 0, 0, new JobOptions("@hourly", "UTC", 0, false, 0));
        view = new JobView(Samples.deployed("shop", program("web", RoleKind.WEB, 2, RoleOptions.NONE.withVolumes(own)),
                program("job", RoleKind.JOB, 0, hourly.withVolumes(own.ownedBy("web", 0))),
                program("release", RoleKind.JOB, 0, RoleOptions.NONE.withBeforeUpdate(1).withVolumes(own.ownedBy("web", 0)))),
                new JobCoordinators.Cloud(
                        1, Set.of(NODE), Map.of(), List.of(NODE), Set.of(), Set.of(), JobCoordinators.Grants.NONE, sites));
    }

    private static RoleSpec program(String name, RoleKind kind, int instances, RoleOptions options) {
        return new RoleSpec(name, kind, "", Isolation.PROCESS, 16, 0, Map.of(), instances, options);
    }

    private List<Work.Problem> setbacks() {
        return WorkReview.of(view.deployment(), state, nowMillis).map(Work::setbacks).orElse(List.of());
    }

    private void deploy(String schedule, int retries, boolean overlap) {
        RoleSpec job = new RoleSpec("job", RoleKind.JOB, "sample.Job", Isolation.SERVICE, 16, 0, Map.of(), 0, new RoleOptions(
                List.of(), "", 0, 0, List.of(), true, 0, 0, new JobOptions(schedule, "UTC", retries, overlap, 0)));
        view = new JobView(Samples.deployed("shop", job, Samples.webRole("web", 1), Samples.role("worker", 1)),
                new JobCoordinators.Cloud(1, Set.of(NODE), Map.of(), List.of(NODE)));
    }

    private DeploymentState changed(DeploymentState deployment, DeploymentRequest request) {
        return deployment.apply(deployment.decide(request, 9, nowMillis).event().orElseThrow());
    }

    private void seeImages(DeploymentState deployment, Readiness readiness) {
        Map<NodeId, ImageSupport> nodes =
                Map.of(NODE, ImageSamples.ABLE, Samples.node(2), ImageSamples.ARM, Samples.node(3), ImageSamples.WITHOUT_IDS);
        view = new JobView(deployment, new JobCoordinators.Cloud(1, nodes.keySet(), Map.of(), List.copyOf(nodes.keySet()),
                Set.of(), Set.of(), JobCoordinators.Grants.NONE, Map.of(), nodes, Map.of("shop", readiness)));
        after(0);
    }

    private void setStopped(boolean stopped) {
        view = new JobView(view.deployment().apply(new DeploymentEvent.StoppedChanged(stopped, nowMillis)), view.cloud());
        after(0);
    }

    private void running(int retries) {
        deploy("", retries, false);
        start("job", "first");
        after(0);
    }

    private void after(long millis) {
        nowMillis += millis;
        decide(JobPlanner::plan);
        decide(planner -> planner.place(OFFER));
    }

    /** Of the newest run. */
    private RunReport report(State reported) {
        RunReport report = new RunReport(NODE, "runner", true, List.of(new RunStatus(
                state.runs().getLast().start().orElseThrow().id(), RunResult.of(reported, ""), new LogTail("said\n", 5))));
        decide(planner -> planner.hear(report));
        after(0);
        return report;
    }

    private JobReply start(String role, String requestId) {
        return ask(new JobRequest.StartRun(role, requestId, List.of()));
    }

    private JobReply startInteractive(String role, String... words) {
        return ask(new JobRequest.StartRun(role, "shell-" + state.revision(), List.of(words), Map.of(), 0, true));
    }

    private JobReply ask(JobRequest request) {
        JobPlanner planner = new JobPlanner(state, view, nowMillis);
        JobReply reply = new JobRequests(planner, view, nowMillis).answer(request);
        state = planner.state();
        return reply;
    }

    private void decide(Consumer<JobPlanner> decision) {
        JobPlanner planner = new JobPlanner(state, view, nowMillis);
        decision.accept(planner);
        state = planner.state();
    }

    private void assertStates(State... expected) {
        assertEquals(List.of(expected), state.runs().stream().map(run -> run.result().state()).toList());
    }

    private static void assertRefused(String words, JobReply reply) {
        assertTrue(reply instanceof JobReply.Refused refused && refused.message().contains(words), reply.toString());
    }
}
