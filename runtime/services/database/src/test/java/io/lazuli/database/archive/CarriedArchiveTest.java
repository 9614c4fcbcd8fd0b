package io.lazuli.database.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.database.ArchiveApi.Span;
import io.lazuli.database.engine.History;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CarriedArchiveTest {

    private static final CarriedArchive SHOP = new CarriedArchive("shop", "1f", head(500, 100, 300));

    @Test
    void onlyTheSameTimesUnderTheSameNameGetTheSameNewId() {
        assertEquals(SHOP.restoredId(), CarriedArchive.of(SHOP.toItem("")).restoredId());
        assertEquals(4, Stream.of(SHOP, new CarriedArchive("twin", "1f", SHOP.head()),
                        new CarriedArchive("shop", "2e", SHOP.head()), new CarriedArchive("shop", "1f", head(600, 100, 300)))
                .map(CarriedArchive::restoredId).distinct().count());
    }

    @Test
    void anArchiveThatReachesFurtherOrIsWantedElsewhereIsNotCovered() {
        assertTrue(SHOP.isCoveredBy(head(900, 100, 300, 700)));
        assertFalse(SHOP.isCoveredBy(head(900, 300, 700)));
        assertFalse(SHOP.isCoveredBy(head(400, 100, 300)));
        assertFalse(SHOP.isCoveredBy(SHOP.head().adoptedBy("twin", "red")));
        assertFalse(SHOP.isCoveredBy(SHOP.head().adoptedBy("shop", "blue")));
    }

    @Test
    void checkpointsMayLackBlobsIfTheHeadHasGrownWhileTheyWereTakenOrHasDroppedSome() {
        Span freezing = new Span(510, 520);
        assertTrue(SHOP.hadAllBlobsDuring(freezing, 505, Optional.of(head(530, 100, 300))));
        assertFalse(SHOP.hadAllBlobsDuring(freezing, 515, Optional.of(SHOP.head())));
        assertFalse(SHOP.hadAllBlobsDuring(freezing, 505, Optional.of(head(500, 300))));
        assertFalse(SHOP.hadAllBlobsDuring(freezing, 505, Optional.empty()));
    }

    private static ArchiveManifest head(long untilMillis, long... baseMillis) {
        List<WalRange.Base> bases =
                LongStream.of(baseMillis).mapToObj(at -> new WalRange.Base("b" + at, at, at, at, 1, 7, 70, 0)).toList();
        return new ArchiveManifest("shop", "shop", "red", 15, 1, 1,
                List.of(new WalRange("s", new History(1, List.of()), 900, 900, untilMillis, 40, bases)), "", 0,
                ArchiveManifest.Outcome.NONE, ArchiveManifest.Outcome.NONE);
    }
}
