package io.lazuli.systemtest.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.systemtest.sync.ContentLedger.Stored;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ContentLedgerTest {

    private final ContentLedger ledger = new ContentLedger();

    @Test
    void aConflictThatKeepsOnlyOneChangeIsNoticed() {
        ledger.written("a", "first", "a writes x");
        ledger.written("b", "second", "b writes x");
        assertEquals(List.of(), ledger.problemsOfFiles(Map.of("x", "first", "x (conflict)", "second")));
        assertOnly("b writes x", ledger.problemsOfFiles(Map.of("x", "first")));
    }

    @Test
    void aDeleteThatBeatsAChangeIsNoticed() {
        ledger.written("a", "first", "a writes x");
        ledger.destroyed("a", "first", "a changes x");
        ledger.written("a", "second", "a changes x");
        ledger.destroyed("b", "first", "b deletes x");
        assertOnly("a changes x", ledger.problemsOfFiles(Map.of()));
    }

    @Test
    void aTornContentIsNoticedInFilesInVersionsAndWhenItIsOverwritten() {
        assertOnly("nobody wrote", ledger.problemsOfFiles(Map.of("x", "torn")));
        assertOnly("nobody wrote", ledger.problemsOfVersions(Set.of(new Stored("x", "torn")), List.of()));
        ledger.destroyed("a", "torn", "a deletes x");
        assertOnly("nobody wrote", ledger.problemsOfFiles(Map.of()));
    }

    @Test
    void whatWasReportedOrHasTravelledMustBeRecoverable() {
        ledger.written("a", "first", "a writes x");
        ledger.destroyed("a", "first", "a deletes x");
        assertEquals(List.of(), ledger.problemsOfVersions(Set.of(), List.of()));
        assertOnly("reported as stored",
                ledger.problemsOfVersions(Set.of(new Stored("y", "first")), List.of(new Stored("x", "first"))));
        ledger.destroyed("b", "first", "b deletes x");
        assertOnly("has passed the container", ledger.problemsOfVersions(Set.of(), List.of()));
    }

    @Test
    void aWriteWithoutAnAnswerMayBeThereOrNot() {
        ledger.perhapsWritten("sdk", "first", "sdk writes x");
        assertEquals(List.of(), ledger.problemsOfFiles(Map.of()));
        assertEquals(List.of(), ledger.problemsOfFiles(Map.of("x", "first")));
    }

    private static void assertOnly(String words, List<String> problems) {
        assertTrue(problems.size() == 1 && problems.getFirst().contains(words), problems::toString);
    }
}
