package io.lazuli.fabric.controller;

import static io.lazuli.fabric.api.ImageSamples.roles;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.ImageSamples;
import io.lazuli.fabric.api.Readiness;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Where and in which order images start, and which of them an update restarts. The tests play the part of the jobs. */
class ImageRolesTest {

    private static final String WEB = "web { kind = web, image = a, port = 80 }\n";
    private static final String SHOP = WEB + "db { kind = worker, image = a }, web.depends-on = db\n";
    private static final String MIGRATED = SHOP + "job { kind = job, image = a, depends-on = db }, web.depends-on = job\n";

    private final SizedCloud cloud = new SizedCloud(true);
    private final SizedCloud.Machine first = cloud.add(1, 1_000);

    @Test
    void anUpdateRestartsOnlyTheImagesThatHaveChanged() {
        deploy(SHOP);
        List<CopyId> db = copies("db");
        List<CopyId> web = copies("web");
        update(SHOP + "web.image = b");
        assertEquals(db, copies("db"));
        assertNotEquals(web, copies("web"));
        update(SHOP + "db.settings.A = 1");
        assertNotEquals(db, copies("db"));
    }

    @Test
    void aRoleWaitsForReadinessOrOnlyForAStart() {
        first.hangs = true;
        deploy(SHOP + "log { kind = worker, image = a, starts-after = db }");
        assertEquals("waiting for role 'db' to be Ready", lastErrorOfWeb());
        assertEquals(List.of(0, 1), List.of(copies("web").size(), copies("log").size()));
        cloud.ask("shop", new DeploymentRequest.Scale(Map.of("db", 0)));
        cloud.tick(1);
        assertEquals(1, copies("web").size());
    }

    @Test
    void whatHasStartedIsHeldNeitherByANewControllerNorByHealing() {
        deploy(SHOP);
        first.hangs = true;
        cloud.replaceController();
        cloud.tick(5);
        assertEquals(1, copies("web").size());
        cloud.machines.remove(1);
        cloud.add(2, 1_000).hangs = true;
        cloud.tick(1);
        assertEquals(1, copies("web").size());
    }

    @Test
    void aPredecessorRunsWhileItsSuccessorIsHeld() {
        deploy(WEB + "web.update = stop-first");
        List<CopyId> old = copies("web");
        cloud.add(2, 1_000).hangs = true;
        cloud.invariant = () -> assertEquals(old, copies("web"));
        update(SHOP + "web.update = stop-first");
        assertTrue(error().startsWith("db/0 was not healthy"), error());
    }

    @Test
    void aMigrationWhoseDependencyFailsEnds() {
        first.crashes = true;
        deploy(MIGRATED);
        assertTrue(error().startsWith("db/0 failed 3 times"), error());
        assertEquals(List.of(0), cloud.counts());
    }

    @Test
    void anyGraphComesUpInItsOrderAtTheFirstDeployAndAtUpdates() {
        Random random = new Random(TestSeed.get());
        Set<String> succeeded = new HashSet<>();
        for (int version = 1; version <= 15; version++) {
            RoleSpec[] roles = roles(randomGraph(random));
            Set<CopyId> seen = new HashSet<>(cloud.copies().map(InstanceSpec::copy).toList());
            succeeded.clear();
            cloud.invariant = () -> {
                cloud.copies().filter(spec -> seen.add(spec.copy())).forEach(spec -> assertMet(spec.options(), succeeded));
                state().migrating().ifPresent(next -> runJobs(next, succeeded));
            };
            if (version == 1) {
                cloud.deploy("shop", roles);
            } else {
                cloud.update("shop", Cause.DEPLOY, roles);
            }
            cloud.settle();
            cloud.tick(15);
            assertEquals(version, state().current().number(), error());
            assertEquals(state().desiredInstances().size(), cloud.ready().size());
        }
    }

    @Test
    void anImageGoesToANodeThatCanRunItAndPrefersSubordinateIds() {
        first.images = ImageSamples.WITHOUT_RUNC;
        cloud.add(2, 1_000).images = ImageSamples.ARM;
        deploy(WEB + "web.instances = 3");
        assertEquals("no node can run the image; node-1: install runc", lastErrorOfWeb());
        cloud.add(3, 1_000).images = ImageSamples.WITHOUT_IDS;
        cloud.add(4, 1_000).sandboxProblem = "no bubblewrap";
        cloud.request();
        cloud.settle();
        assertEquals(List.of(0, 0, 0, 3), cloud.counts());
    }

    @Test
    void aVersionThatNoNodeCanRunLeavesTheOldOneServing() {
        deploy(WEB);
        cloud.invariant = () -> assertEquals(1, cloud.ready().size());
        update(WEB + "web.image = c");
        assertTrue(error().contains("deploy an image that has linux/amd64"), error());
    }

    @Test
    void aVersionForAnotherProcessorMovesThereIfItStopsFirst() {
        cloud.add(2, 1_000).images = ImageSamples.ARM;
        deploy(WEB);
        update(WEB + "web.image = c, web.update = stop-first");
        assertEquals(List.of(0, 1), cloud.counts(), error());
    }

    /** The names begin with their kinds, so a role keeps its kind. */
    private static String randomGraph(Random random) {
        List<String> names = new ArrayList<>(List.of("job1", "job2", "job3", "web1", "web2", "worker1", "worker2"));
        Collections.shuffle(names, random);
        return IntStream.range(0, 6).mapToObj(index -> {
            String kind = names.get(index).replaceAll("\\d", "");
            return names.get(index) + " { kind = " + kind + ", image = " + (random.nextBoolean() ? "a" : "b")
                    + (kind.equals("web") ? ", port = 80" : "") + (kind.equals("job") ? "" : ", instances = 2")
                    + ", depends-on = " + names.subList(0, index).stream().filter(any -> random.nextBoolean()).toList() + " }";
        }).collect(Collectors.joining("\n"));
    }

    private void runJobs(Version next, Set<String> succeeded) {
        Readiness readiness = cloud.fleet.forJobs(1, Map.of()).readiness().get("shop");
        for (RoleSpec job : next.beforeUpdate().subList(0, state().update().orElseThrow().jobsAfterRound())) {
            if (readiness.obstacle(job.options().image()).isPresent()) {
                return;
            }
            assertMet(job.options(), succeeded);
            succeeded.add(job.name());
        }
        cloud.ask("shop", new DeploymentRequest.AdvanceUpdate(state().revision()));
    }

    private void assertMet(RoleOptions options, Set<String> succeeded) {
        options.image().dependsOn().forEach(name ->
                assertTrue(succeeded.contains(name) || cloud.ready().stream().anyMatch(key -> key.role().equals(name)), name));
    }

    private void deploy(String conf) {
        cloud.deploy("shop", roles(conf));
        cloud.settle();
    }

    private void update(String conf) {
        cloud.update("shop", Cause.DEPLOY, roles(conf));
        cloud.settle();
    }

    private DeploymentState state() {
        return cloud.deployments.get("shop");
    }

    private String error() {
        return state().versions().history().getLast().error();
    }

    private String lastErrorOfWeb() {
        return cloud.fleet.instanceInfos(Optional.empty()).getLast().lastError();
    }

    private List<CopyId> copies(String role) {
        return cloud.copies().filter(spec -> spec.key().role().equals(role)).map(InstanceSpec::copy).toList();
    }
}
