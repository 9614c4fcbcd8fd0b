package io.lazuli.builder.control;

import static io.lazuli.builder.control.CatalogFixture.FREE_SLOT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.fabric.api.Holding;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.storage.store.StoreUnavailableException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BuildCatalogTest {

    private final CatalogFixture cloud = new CatalogFixture();
    private final BuildCatalog catalog = cloud.catalog();

    @Test
    void aRepeatedStartMakesOneBuildAlsoIfItsAnswerWasLost() {
        cloud.store().failCommitAfter(0, true);
        assertThrows(StoreUnavailableException.class, () -> start("ann"));

        assertEquals(58, start("ann").number());
        assertEquals(1, catalog.of("red", "shop").size());
        assertEquals(59, start("bob").number());
    }

    private BuildRecord start(String principal) {
        return catalog.add(cloud.origin("red", "shop", principal, "same"), CatalogFixture.SPEC, 57, CatalogFixture.SETTINGS,
                Set.of());
    }

    @Test
    void aSupersededBuildHasNoResultAndOtherProjectsAreLeftAlone() {
        BuildRecord running = cloud.run("red", "shop", "one");
        BuildRecord foreign = cloud.start("blue", "shop");
        BuildRecord slowUpload = cloud.start("red", "shop");
        BuildRecord latest = cloud.start("red", "shop");

        catalog.succeed(running, CatalogFixture.PRODUCT);
        catalog.enqueue(slowUpload, "make", List.of("one"));

        assertEquals(List.of(BuildState.SUPERSEDED, BuildState.SUPERSEDED), cloud.states(running, slowUpload));
        assertEquals(Set.of(foreign, latest), Set.copyOf(catalog.unfinished()));
        assertEquals(Optional.empty(), catalog.product(running));
        assertEquals(Optional.empty(), catalog.spec(running));
    }

    @Test
    void aPurgedBuildCannotEndTheNextOneWithItsNumber() {
        BuildRecord purged = cloud.run("red", "shop", "one");
        catalog.drop(build -> true);
        assertEquals(0, cloud.store().rowCount(BuildRows.KIND.partition(BuildRows.GROUP, "catalog")));
        BuildRecord next = cloud.run("red", "shop", "one");

        catalog.succeed(purged, CatalogFixture.PRODUCT);
        catalog.stop(purged, "late");

        assertEquals(next, cloud.now(next));
    }

    @Test
    void aFullQueueSaysBusyButTakesABuildThatReplacesAnother() {
        Stream.of("a", "b", "c").forEach(name -> cloud.start("red", name));
        assertEquals(503, assertThrows(ApiException.class, () -> cloud.start("red", "d")).status());
        Stream.of("d", "e").forEach(name -> cloud.start("blue", name));
        assertEquals(503, assertThrows(ApiException.class, () -> cloud.start("green", "f")).status());

        assertEquals(2, cloud.start("red", "a").number());
    }

    @Test
    void projectsTakeTurnsWithinTheirLimits() {
        Stream.of("a", "b", "c").forEach(name -> cloud.queue("red", name, "one"));
        cloud.queue("blue", "d", "one");

        assertEquals(List.of("a", "d", "b"), Stream.generate(() -> catalog.take("one", FREE_SLOT, Set.of())).limit(4)
                .flatMap(Optional::stream).map(BuildRecord::deployment).toList());
        assertEquals("its project runs as many builds as it may (2)",
                BuildQueue.obstacle(catalog.of("red", "c").getFirst(), catalog.unfinished(), cloud::sharing));
    }

    @Test
    void uploadsThatNeverEndLeaveEachOtherProjectItsPartOfTheQueue() {
        cloud.sharing().addAll(Set.of("red", "blue", "green", "black"));
        Stream.of("a", "b", "c").forEach(name -> cloud.start("red", name));
        cloud.start("blue", "d");

        ApiException refusal = assertThrows(ApiException.class, () -> cloud.start("blue", "e"));

        assertEquals(503, refusal.status());
        assertTrue(refusal.getMessage().contains("reserved for other projects"), refusal.getMessage());
        assertEquals(2, cloud.start("red", "a").number());
        assertEquals(BuildState.RUNNING, cloud.run("green", "f", "one").state());
    }

    @Test
    void theDefaultProjectHasAReserveOnlyWithADeploymentOrInDoubt() {
        ProjectTable table = ProjectTable.INITIAL.added(ProjectEntry.open("red", "red", true, Quotas.NONE, 1));
        Holding site = new Holding("site", Tenancy.DEFAULT, Holding.ClaimState.DEPLOYED, 1, 0, false);

        assertEquals(Set.of(), sharing(ProjectTable.INITIAL, new CompletableFuture<>()));
        assertEquals(Set.of("red"), sharing(table, CompletableFuture.completedStage(List.of())));
        assertEquals(Set.of("red", "default"), sharing(table, CompletableFuture.completedStage(List.of(site))));
        assertEquals(Set.of("red", "default"), sharing(table, CompletableFuture.failedStage(new TimeoutException())));
    }

    private static Set<String> sharing(ProjectTable table, CompletionStage<List<Holding>> holdings) {
        return new SharingProjects(() -> CompletableFuture.completedStage(table), () -> holdings).get();
    }

    @Test
    void theBestNodeHasAHeadStartAndOnlyOneNodeGetsABuild() {
        Set<String> overdue = Set.of(cloud.queue("red", "shop", "best", "next").id());

        assertEquals(Optional.empty(), catalog.take("next", FREE_SLOT, Set.of()));
        assertEquals(Optional.empty(), catalog.take("unable", FREE_SLOT, overdue));
        assertTrue(catalog.take("next", FREE_SLOT, overdue).isPresent());
        assertEquals(Optional.empty(), catalog.take("best", FREE_SLOT, overdue));
    }

    @Test
    void deploymentsAndProjectsKeepOnlyTheirLatestBuilds() {
        IntStream.range(0, 25).forEach(any -> cloud.start("red", "shop"));
        assertEquals(IntStream.rangeClosed(6, 25).boxed().toList().reversed(),
                catalog.of("red", "shop").stream().map(BuildRecord::number).toList());

        List<BuildRecord> many = IntStream.range(0, BuildQueue.KEPT_PER_PROJECT).mapToObj(name ->
                BuildRecord.uploading(cloud.origin("red", "n" + name, "", ""), 1).ended(BuildState.FAILED, "", 0)).toList();
        assertEquals(many.subList(0, 1), BuildQueue.admit(
                cloud.origin("red", "new", "", ""), 0, many, List.of(), CatalogFixture.SETTINGS, Set.of()).dropped());
    }

    @Test
    void theStoredFormsStayAsTheyWereReleased() {
        Map.of(BuildRecord.class, """
                {"origin":{"id":"i","project":"p","deployment":"d","principal":"admin","requestId":"r","commit":"c",
                "createdAtMillis":1,"maxRunning":2,"payer":"account/p",
                "baseline":{"tenure":3,"revision":4,"deployedAtMillis":5,"sandbox":true,"network":false}},
                "number":6,"state":"LOST","reason":"why","recipe":"make","candidates":["n"],"node":"n","startedAtMillis":7,
                "endedAtMillis":8}""", BuildSpec.class, """
                {"command":"make","targets":[{"name":"web","context":".","file":"f","stage":"s","args":{"A":"1"}}],
                "settings":{"B":"2"},"secrets":{"C":{"name":"s","version":3}},"noCache":true,"registrySecret":"r",
                "operatesProject":true}""", BuildProduct.class, """
                {"packageDigest":"ab","notes":["n"],
                "images":{"web":{"digest":"d","manifests":{"amd64":"m"},"volumes":["/v"],"exposedPorts":[80]}}}""")
                .forEach((type, json) ->
                        assertEquals(ApiJson.tree(json), ApiJson.read(ApiJson.write(ApiJson.read(json, type)), JsonNode.class)));
    }
}
