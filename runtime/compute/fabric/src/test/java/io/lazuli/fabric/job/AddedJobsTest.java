package io.lazuli.fabric.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.SavedDeployments;
import io.lazuli.fabric.api.AddedJob;
import io.lazuli.fabric.api.BuildChange;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.ImageSamples;
import io.lazuli.fabric.api.JobService.JobInfo;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.SavedDeployment;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.Work;
import io.lazuli.fabric.deployment.AddedJobRules;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentSnapshot;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.fabric.deployment.VolumeDeclarations;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.JobProtocol.Order;
import io.lazuli.spec.agent.JobProtocol.RunReport;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Added jobs through the life of a deployment, from the entity's decision to the order for a node. */
class AddedJobsTest {

    private static final long HOUR_MILLIS = 3_600_000;
    private static final NodeId NODE = Samples.node(1);
    private static final JobOptions HOURLY = new JobOptions("@hourly", "UTC", 2, false, 5_000);
    private static final AddedJob NIGHTLY = new AddedJob("nightly", "web", List.of("clean", "$(HOME)", "é '"), HOURLY, false);
    private static final String WEB = "web { kind = web, command = [serve], settings.A = 1, volumes.data = on }";
    private static final String MAIL = "mail { kind = worker, command = [send] }";

    private final FabricDurableSerializer serializer = new FabricDurableSerializer();
    private DeploymentState shop = DeploymentState.absent("shop");
    private JobCoordinatorState runs = JobCoordinatorState.EMPTY;
    private long nowMillis = 1_000;

    @Test
    void addingAndRemovingMakeNoVersionAndRestartNothing() {
        deploy(WEB);
        DeploymentState before = shop;
        change(new DeploymentRequest.AddJob(NIGHTLY));
        assertEquals(before.versions(), shop.versions());
        assertEquals(before.desiredCopies(), shop.desiredCopies());
        assertEquals(new DeploymentState.Decision(Optional.empty(), Optional.empty()),
                shop.decide(new DeploymentRequest.AddJob(NIGHTLY), 9, 0));
        change(new DeploymentRequest.RemoveJob("nightly"));
        assertEquals(List.of(), listed());
        assertEquals(before.desiredCopies(), shop.desiredCopies());
    }

    @Test
    void aScheduledRunHasTheSettingsAndVolumesOfTheRoleInTheCurrentVersion() {
        deploy(WEB);
        change(new DeploymentRequest.AddJob(NIGHTLY));
        update(Cause.DEPLOY, WEB.replace("A = 1", "A = 2"));
        assertEquals(HOUR_MILLIS, listed().getFirst().nextMillis());
        nowMillis += HOUR_MILLIS;
        ask(new JobRequest.ListJobs());
        Order order = placeRun();
        assertEquals("shop/nightly/1", order.spec().key().toString());
        assertEquals(shop.packageDigest(), order.spec().packageDigest());
        assertEquals(Map.of("A", "2"), order.spec().settings());
        assertEquals(List.of("clean", "$$(HOME)", "é '"), order.spec().options().command());
        assertEquals(HOURLY, order.spec().options().job());
        assertEquals(shop.roles().getFirst().options().volumes().ownedBy("web", 0), order.spec().options().volumes());
        assertEquals(Set.of("web"), VolumeDeclarations.of(shop).volumeRoles().get("nightly"));
    }

    @Test
    void anImageKeepsItsEntrypointAndItsGuardAndTakesFurtherArguments() {
        deploy("web { kind = worker, image = a, entrypoint = [init], command = [serve], volumes.d.path = /d }");
        change(new DeploymentRequest.AddJob(NIGHTLY));
        ask(new JobRequest.StartRun("nightly", "id", List.of("--dry")));
        Order order = placeRun();
        assertEquals(List.of("clean", "$$(HOME)", "é '", "--dry"), order.spec().options().command());
        assertEquals(List.of(), order.arguments());
        assertEquals(shop.roles().getFirst().options().image(), order.spec().options().image());
        assertEquals(Optional.of(RoleKind.WORKER), order.besideInstance());

        AddedJob direct = new AddedJob("direct", "web", List.of("clean"), HOURLY, true);
        RoleSpec role = AddedJobRoles.of(direct, shop.roles(), List.of()).orElseThrow();
        assertEquals(List.of(), role.options().image().process().entrypoint());
    }

    @Test
    void aJobHasTheLimitsOfItsRole() {
        deploy("web { kind = web, command = [serve], memory = 64M, resources.memory = 200M, scale.max = 3 }");
        RoleSpec role = AddedJobRoles.of(NIGHTLY, shop.roles(), List.of()).orElseThrow();
        assertEquals(64, role.memoryMib());
        assertEquals(200, role.options().sizing().resources().memoryMib());
    }

    @ParameterizedTest
    @CsvSource({"a:job, a", "release:job a:worker, a", "a:web web:web, web", "app:web db:worker, app"})
    void theDefaultRoleIsTheOnlyOneOrTheWebRole(String roles, String expected) {
        deploy(roles.replaceAll("(\\w+):(\\w+) ?", "$1 { kind = $2, command = [x] }\n"));
        assertEquals(expected, AddedJobRoles.resolved(shop, NIGHTLY.withRole("")).role());
    }

    @Test
    void whatCouldNotRunIsRefusedWithItsCause() {
        deploy(MAIL + "\n" + MAIL.replace("mail", "web2"));
        assertFails("several roles (mail, web2)", () -> AddedJobRoles.resolved(shop, NIGHTLY.withRole("")));
        assertFails("has no role 'web'", () -> AddedJobRoles.resolved(shop, NIGHTLY));
        assertFails("one word with spaces", () -> AddedJobRoles.resolved(shop, ofMail("a", "npm run clean")));
        assertFails("name of a program", () -> AddedJobRoles.resolved(shop, ofMail("a", "A=1")));
        assertRefused("has a role 'web2' already", ofMail("web2", "x"));
        for (int i = 0; i < AddedJob.MAX_PER_DEPLOYMENT; i++) {
            change(new DeploymentRequest.AddJob(ofMail("job" + i, "x")));
        }
        assertRefused("another job 'job0' already", ofMail("job0", "y"));
        assertRefused("at most 32", ofMail("more", "x"));
    }

    @Test
    void aJobMustAlsoFitTheUpdateUnderWay() {
        deploy(WEB + "\n" + MAIL);
        startUpdate(Cause.DEPLOY, WEB);
        assertRefused("version 2 of 'shop' has no role 'mail'", ofMail("a", "x"));
        change(new DeploymentRequest.AddJob(NIGHTLY));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        MAIL + "|has no role 'web'",
        WEB + ", nightly { kind = job, command = [other] }|has a role 'nightly' of its own"})
    void aDeployThatDoesNotFitIsRefusedAndARollbackSuspendsTheJob(String roles, String conflict) {
        deploy(WEB);
        change(new DeploymentRequest.AddJob(NIGHTLY));
        List<RoleSpec> next = List.of(ImageSamples.roles(roles));
        assertFails(conflict, () -> AddedJobRules.requireFit(shop, next));
        assertTrue(AddedJobRules.warnings(shop, next).getFirst().contains(conflict));

        update(Cause.ROLLBACK, roles);
        AddedJobRules.requireFit(shop, next);
        nowMillis += 2 * HOUR_MILLIS;
        assertEquals(Optional.of("version 2 " + conflict), listed().getLast().suspension());
        assertEquals(List.of(), runs.runs());
        Work.Problem problem = WorkReview.of(shop, runs, nowMillis).orElseThrow().setbacks().getFirst();
        assertEquals(Work.Kind.JOB_LATE, problem.kind());

        update(Cause.DEPLOY, WEB);
        assertEquals(3 * HOUR_MILLIS, listed().getFirst().nextMillis());
    }

    @Test
    void jobsEndWithTheirDeploymentAndComeBackWithARestore() {
        deploy(WEB);
        change(new DeploymentRequest.AddJob(NIGHTLY));
        SavedDeployment saved = SavedDeployments.of(shop).orElseThrow();
        List<RoleSpec> roles = shop.roles();
        change(new DeploymentRequest.Remove());
        change(new DeploymentRequest.ConfirmRemoved(shop.revision()));
        assertEquals(List.of(), shop.addedJobs());
        change(new DeploymentRequest.Restore("id", roles, 0, saved.versions(), List.of(), BuildChange.NONE, false,
                saved.addedJobs()));
        assertEquals(List.of(NIGHTLY), shop.addedJobs());
    }

    @Test
    void theStoredFormStaysReadable() {
        String stored = """
                {"atMillis":5,"addedJobs":[{"name":"nightly","role":"web","schedule":"@hourly","timeZone":"UTC","retries":2,
                "overlap":false,"timeoutMillis":5000,"skipsEntrypoint":false,"command":["clean","$(HOME)","é '"]}]}""";
        assertEquals(new DeploymentEvent.AddedJobsChanged(List.of(NIGHTLY), 5),
                serializer.fromBinary(stored.getBytes(UTF_8), "added-jobs-changed/1"));
    }

    private static AddedJob ofMail(String name, String word) {
        return new AddedJob(name, "mail", List.of(word), JobOptions.DEFAULT, false);
    }

    private void deploy(String roles) {
        change(new DeploymentRequest.Deploy("first", "v1", List.of(ImageSamples.roles(roles)), Overrides.NONE));
    }

    private void startUpdate(Cause cause, String roles) {
        change(new DeploymentRequest.StartUpdate("at-" + shop.revision(), shop.revision(), cause,
                new VersionSpec("p" + shop.revision(), List.of(ImageSamples.roles(roles)), Overrides.NONE), Overrides.NONE,
                UpdatePolicy.DEFAULT));
    }

    private void update(Cause cause, String roles) {
        startUpdate(cause, roles);
        while (shop.update().isPresent()) {
            change(new DeploymentRequest.AdvanceUpdate(shop.revision()));
        }
    }

    /** Event and state go through their stored forms, as after a crash. */
    private void change(DeploymentRequest request) {
        DeploymentEvent event = (DeploymentEvent) stored(shop.decide(request, 9, nowMillis).event().orElseThrow());
        shop = ((DeploymentSnapshot) stored(new DeploymentSnapshot(shop.apply(event)))).state();
    }

    private Object stored(Object value) {
        return serializer.fromBinary(serializer.toBinary(value), serializer.manifest(value));
    }

    private JobView view() {
        return new JobView(shop, new JobCoordinators.Cloud(1, Set.of(NODE), Map.of(), List.of(NODE), Set.of(), Set.of(),
                JobCoordinators.Grants.NONE, Map.of(), Map.of(NODE, ImageSamples.ABLE), Map.of()));
    }

    private JobReply ask(JobRequest request) {
        JobPlanner planner = new JobPlanner(runs, view(), nowMillis);
        planner.plan();
        JobReply reply = new JobRequests(planner, view(), nowMillis).answer(request);
        runs = (JobCoordinatorState) stored(planner.state());
        return reply;
    }

    private List<JobInfo> listed() {
        return ((JobReply.Listed) ask(new JobRequest.ListJobs())).list().jobs();
    }

    private Order placeRun() {
        JobPlanner planner = new JobPlanner(runs, view(), nowMillis);
        planner.place(new RunReport(NODE, "runner", true, List.of()));
        return planner.state().runs().getLast().order(view());
    }

    private void assertRefused(String cause, AddedJob job) {
        String message = shop.decide(new DeploymentRequest.AddJob(job), 9, 0).refusal().orElseThrow().message();
        assertTrue(message.contains(cause), message);
    }

    private static void assertFails(String cause, Executable request) {
        String message = assertThrows(FabricException.class, request).getMessage();
        assertTrue(message.contains(cause), message);
    }
}
