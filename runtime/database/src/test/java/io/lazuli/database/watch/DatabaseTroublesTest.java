package io.lazuli.database.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.Resource;
import io.lazuli.api.database.ArchiveApi.Archive;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.DatabaseStatus.Health;
import io.lazuli.database.model.Room;
import java.util.List;
import org.junit.jupiter.api.Test;

class DatabaseTroublesTest {

    @Test
    void anOrdinaryStartOrSwitchoverIsNoTrouble() {
        for (Health health : List.of(Health.CREATING, Health.CHANGING, Health.READY)) {
            assertEquals(List.of(), troubles(health, Room.AMPLE));
        }
    }

    @Test
    void aDatabaseThatWaitsTellsItsOwnReadersForWhom() {
        Trouble trouble = troubles(Health.WAITING, Room.AMPLE, "it waits for c").getFirst();
        assertEquals(Resource.database("shop"), trouble.resource());
        assertEquals("it waits for c", trouble.cause());
        assertTrue(trouble.remedy().contains("lazuli database show shop"), trouble.remedy());
    }

    @Test
    void lackOfRoomAndOfCopiesAreBothTold() {
        assertEquals(
                List.of("the database shop is read-only for lack of room", "the database shop serves with too few copies"),
                troubles(Health.DEGRADED, Room.LOW).stream().map(Trouble::problem).toList());
    }

    @Test
    void aFailingArchiveAndAFailedTestAreBothToldWithTheirCauses() {
        assertEquals(List.of(), DatabaseTroubles.of(archive("", "")));
        assertEquals(List.of("the database shop has an archive that fails: no room",
                        "the database shop has failed its test restore: a bad index"),
                DatabaseTroubles.of(archive("no room", "a bad index")).stream()
                        .map(trouble -> trouble.problem() + ": " + trouble.cause()).toList());
    }

    private static Archive archive(String failure, String testFailure) {
        return new Archive("shop", "red", "1f", 15, 0, 0, List.of(), 0, 0, failure, testFailure);
    }

    private static List<Trouble> troubles(Health health, Room room, String... problems) {
        return DatabaseTroubles.of("shop", new DatabaseStatus("1f", health, 1, 1, "a", 0, 3, room, List.of(), List.of(problems)));
    }
}
