package io.lazuli.monitor.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.monitor.DatabaseFacts.Archive;
import io.lazuli.api.monitor.DatabaseFacts.Database;
import io.lazuli.api.monitor.DatabaseFacts.State;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DatabaseEventsTest {

    private static final State WAITING = new State(false, true, false, 2, "b", 1, 3, List.of());

    private Picture picture = Picture.EMPTY;

    @Test
    void eachChangeOfThePrimaryIsToldOnceWhenItServes() {
        assertEquals(List.of("red: Database shop was created"), see(serving(1, "a", 0)));
        assertEquals(List.of(), see(null));
        assertEquals(List.of("red: Database shop waits for its copies and does not serve"), see(WAITING));
        assertEquals(List.of("red: Database shop failed over from a to b", "red: Database shop serves again"),
                see(serving(2, "b", 1)));
        assertEquals(List.of(), see(serving(2, "b", 1)));
        assertEquals(List.of("red: Database shop switched over from b to c"), see(serving(3, "c", 1)));
        assertEquals(List.of("red: Database shop failed over 2 times, and is now on c"), see(serving(5, "c", 3)));
        assertEquals(List.of("red: Database shop started its primary on c again"), see(serving(6, "c", 3)));
    }

    @Test
    void waitingWhileTheCloudStartsIsNoEvent() {
        see(serving(1, "a", 0));
        assertEquals(List.of(), look(new Database("shop", "1f", "red", 15, WAITING, null), true));
    }

    @Test
    void theNextOwnerOfANameHearsNothingOfTheEarlierDatabase() {
        see(serving(4, "a", 2));
        assertEquals(List.of("red: Database shop was deleted", "blue: Database shop was created"),
                look(new Database("shop", "2e", "blue", 15, serving(1, "b", 0), null), false));
    }

    @Test
    void theFailuresOfAnArchiveAreToldOnceAndNotForgottenWhileItIsUnknown() {
        see(serving(1, "a", 0));
        assertEquals(List.of("red: Database shop has an archive that fails"), seeArchive(true, false));
        assertEquals(List.of(), see(serving(1, "a", 0)));
        assertEquals(List.of("red: Database shop is archived again", "red: Database shop has failed its test restore"),
                seeArchive(false, true));
        assertEquals(List.of("red: Database shop has passed its test restore"), seeArchive(false, false));
    }

    private List<String> seeArchive(boolean fails, boolean failedTest) {
        return look(new Database("shop", "1f", "red", 15, null, new Archive(fails, failedTest)), false);
    }

    private static State serving(long epoch, String primary, long failovers) {
        return new State(true, false, false, epoch, primary, failovers, 3, List.of());
    }

    private List<String> see(State state) {
        return look(new Database("shop", "1f", "red", 15, state, null), false);
    }

    private List<String> look(Database seen, boolean starting) {
        Picture before = picture;
        picture = before.withDatabases(DatabaseEvents.picture(before.databases(), List.of(seen), starting));
        return Changes.between(before, picture, Map.of(), 1).stream().map(one -> one.project() + ": " + one.message()).toList();
    }
}
