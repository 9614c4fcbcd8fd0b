package io.lazuli.database.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.Resource;
import io.lazuli.api.database.ArchiveApi.Archive;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.DatabaseStatus.Health;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.ServerFacts;
import io.lazuli.database.model.ServerHealth;
import io.lazuli.database.model.StartSettings;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DatabaseTroublesTest {

    @Test
    void anOrdinaryStartOrSwitchoverIsNoTrouble() {
        for (Health health : List.of(Health.CREATING, Health.CHANGING, Health.READY)) {
            assertEquals(List.of(), troubles(health, DiskPressure.AMPLE));
        }
    }

    @Test
    void aDatabaseThatWaitsTellsItsOwnReadersForWhom() {
        Trouble trouble = troubles(Health.WAITING, DiskPressure.AMPLE, "it waits for c").getFirst();
        assertEquals(Resource.database("shop"), trouble.resource());
        assertEquals("it waits for c", trouble.cause());
        assertTrue(trouble.remedy().contains("lazuli database show shop"), trouble.remedy());
    }

    @Test
    void lackOfRoomAndOfCopiesAreBothTold() {
        assertEquals(
                List.of("the database shop is read-only for lack of room", "the database shop serves with too few copies"),
                troubles(Health.DEGRADED, DiskPressure.LOW).stream().map(Trouble::problem).toList());
    }

    @Test
    void aFailingArchiveAndAFailedTestAreBothToldWithTheirCauses() {
        assertEquals(List.of(), DatabaseTroubles.of(archive("", "")));
        assertEquals(List.of("the database shop has an archive that fails: no room",
                        "the database shop has failed its test restore: a bad index"),
                DatabaseTroubles.of(archive("no room", "a bad index")).stream()
                        .map(trouble -> trouble.problem() + ": " + trouble.cause()).toList());
    }

    @Test
    void connectionsLongTransactionsAndWraparoundAreToldFromTheirLimitsOn() {
        assertEquals(List.of(), problems(copy("a", 89, new ServerFacts(
                "15.4", true, 100, 3_599, 999_999_999, List.of(), "", List.of(), List.of(), List.of(), List.of()))));
        assertEquals(List.of("the database shop runs out of connections on a",
                        "the database shop has a transaction of over an hour on a",
                        "the database shop nears the wraparound of its transaction ids"),
                problems(copy("a", 90, new ServerFacts(
                        "15.4", true, 100, 3_600, 1_000_000_000, List.of(), "", List.of(), List.of(), List.of(), List.of())))
                        .stream().map(Trouble::problem).toList());
    }

    @Test
    void localeLibrariesThatDifferOrHaveChangedAreToldWithTheirNodesAndIndexes() {
        assertEquals(List.of(), problems(copy("a", "glibc 2.36"), copy("b", "glibc 2.36"), copy("c", "")));
        Trouble differ = problems(copy("a", "glibc 2.36"), copy("b", "glibc 2.41", "public.lowered")).getFirst();
        assertEquals("a has glibc 2.36; b has glibc 2.41.", differ.cause());
        assertTrue(differ.remedy().endsWith("REINDEX INDEX for public.lowered"), differ.remedy());
        assertEquals("run REINDEX INDEX for public.lowered",
                problems(copy("a", "glibc 2.41", "public.lowered")).getFirst().remedy());
    }

    private static DatabaseStatus.Copy copy(String node, String localeVersions, String... staleIndexes) {
        return copy(node, 0, new ServerFacts(
                "15.4", true, 100, 0, 0, List.of(), localeVersions, List.of(staleIndexes), List.of(), List.of(), List.of()));
    }

    /** The one on a is the primary. */
    private static DatabaseStatus.Copy copy(String node, int connections, ServerFacts facts) {
        return new DatabaseStatus.Copy(node, node.equals("a") ? DatabaseStatus.Role.PRIMARY : DatabaseStatus.Role.STANDBY, true,
                0, 0, connections, 1, 1, new ServerHealth(Optional.empty(), 0, StartSettings.NONE, Optional.empty(), facts));
    }

    private static List<Trouble> problems(DatabaseStatus.Copy... copies) {
        return DatabaseTroubles.of(
                "shop", new DatabaseStatus("1f", Health.READY, 1, 1, "a", 0, 3, DiskPressure.AMPLE, List.of(copies), List.of()));
    }

    private static Archive archive(String failure, String testFailure) {
        return new Archive("shop", "red", "1f", 15, 0, 0, List.of(), 0, 0, failure, testFailure);
    }

    private static List<Trouble> troubles(Health health, DiskPressure pressure, String... problems) {
        return DatabaseTroubles.of(
                "shop", new DatabaseStatus("1f", health, 1, 1, "a", 0, 3, pressure, List.of(), List.of(problems)));
    }
}
