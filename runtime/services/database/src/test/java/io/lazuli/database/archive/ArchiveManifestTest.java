package io.lazuli.database.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.database.ArchiveApi;
import io.lazuli.database.engine.History;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.WalPosition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ArchiveManifestTest {

    private static final History HISTORY = new History(3, List.of(new WalPosition(1, 10), new WalPosition(2, 50)));
    private static final ArchiveManifest MANIFEST = new ArchiveManifest("shop", "shop", "default", 15, 1, 3, List.of(
            new WalRange("old", HISTORY, 90, 80, 190, 40, List.of(base("a", 100))),
            new WalRange("new", HISTORY, 600, 590, 650, 900, List.of(base("b", 300), base("c", 400), base("d", 500)))),
            "e", 0, ArchiveManifest.Outcome.NONE, ArchiveManifest.Outcome.NONE);

    @Test
    void itsStoredFormStaysReadable() {
        ArchiveManifest stored = ArchiveManifest.of("""
                {"name":"shop","innerName":"shop","project":"default","majorVersion":15,"beganMillis":1,"timeline":3,
                 "stretches":[{"id":"old",
                   "history":{"timeline":3,"switchPoints":[{"timeline":1,"lsn":10},{"timeline":2,"lsn":50}]},
                   "endLsn":90,"committedLsn":80,"untilMillis":190,"walBytes":40,"bases":[{"id":"a","fromLsn":100,"endLsn":110,
                   "doneMillis":100,"parts":1,"bytes":7,"rawBytes":70,"walBytesBefore":0}]}],
                 "pendingBase":"","goneMillis":0,"failure":{"atMillis":0,"problem":""},"test":{"atMillis":0,"problem":""}}
                """.getBytes(StandardCharsets.UTF_8));
        assertEquals(MANIFEST.stretches().getFirst(), stored.stretches().getFirst());
        assertEquals(MANIFEST, ArchiveManifest.of(MANIFEST.bytes()));
    }

    @Test
    void aDeposedPrimaryAddsNothingAndItsBaseDoesNotCount() {
        assertThrows(DatabaseException.class, () -> MANIFEST.claimedBy(4).claimedBy(3));
        assertEquals(MANIFEST.stretches(), MANIFEST.claimedBy(4).withBase(base("e", 640)).stretches());
        assertEquals(4, MANIFEST.withBase(base("e", 640)).stretches().getLast().bases().size());
    }

    @Test
    void pruningKeepsEachTimeSinceTheCutoffAndTheNewestState() {
        assertEquals(MANIFEST, MANIFEST.pruned(190));
        assertEquals(List.of(new ArchiveApi.Span(400, 650)), MANIFEST.pruned(499).ranges());
        assertEquals(List.of(new ArchiveApi.Span(500, 650)), MANIFEST.pruned(10_000).ranges());
        NeededBlobs needed = NeededBlobs.of(MANIFEST.pruned(499));
        assertEquals(List.of("head", "base/c/00000000", "base/e/00000003", new WalPiece("new", 400, 3, 410, 0, 0).name()),
                Stream.of("head", "base/b/00000000", "base/c/00000000", "base/e/00000003",
                        new WalPiece("old", 0, 3, 9, 0, 0).name(),
                        new WalPiece("new", 390, 3, 400, 0, 0).name(), new WalPiece("new", 400, 3, 410, 0, 0).name())
                        .filter(needed::has).toList());
    }

    @Test
    void aPrimaryThatHasGivenUpArchivedCommitsDoesNotGoOnWithTheStretch() {
        WalRange last = MANIFEST.stretches().getLast();
        assertTrue(last.leadsTo(new History(4, List.of(new WalPosition(2, 50), new WalPosition(3, 600))), 700));
        assertFalse(last.leadsTo(new History(4, List.of(new WalPosition(2, 50), new WalPosition(3, 599))), 700));
    }

    @Test
    void aDateThatIsTooEarlyCostsNoTimeOfTheArchive() {
        assertEquals(MANIFEST.ranges(), MANIFEST.begun(WalRange.at("next", HISTORY, 700, 5)).ranges());
        assertEquals(650, MANIFEST.gone(5).goneMillis());
    }

    @Test
    void aNewBaseIsDueOnlyAfterACommit() {
        assertTrue(MANIFEST.stretches().getLast().needsBase(150));
        assertFalse(MANIFEST.stretches().getLast().needsBase(151));
        assertFalse(MANIFEST.stretches().getFirst().needsBase(1));
    }

    private static WalRange.Base base(String id, long at) {
        return new WalRange.Base(id, at, at + 10, at, 1, 7, 70, 0);
    }
}
