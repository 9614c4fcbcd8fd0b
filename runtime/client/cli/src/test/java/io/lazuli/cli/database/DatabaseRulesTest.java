package io.lazuli.cli.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.monitor.DatabaseFacts;
import io.lazuli.api.monitor.DatabaseFacts.Engine;
import io.lazuli.api.monitor.DatabaseFacts.State;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DatabaseRulesTest {

    private static final State ALONE = new State(true, false, false, 1, "a", 0, 1, List.of());
    private static final Engine ABLE = new Engine("a", List.of(15), "");

    private final Diagnosis diagnosis = new Diagnosis();

    @Test
    void aCloudWithoutDatabasesGetsNoLine() {
        new DatabaseRules().judge(new DatabaseFacts(List.of(), List.of()), diagnosis);
        assertEquals(new Diagnosis().text(), diagnosis.text());
    }

    @Test
    void aSingleCopyIsANote() {
        judge(ALONE, ABLE);
        assertFinds(Finding.Severity.NOTE, "shop has a single copy");
    }

    @Test
    void nodesThatCannotTakeAMissingCopyAreWarningsWithWhatHelps() {
        judge(ALONE, ABLE, new Engine("b", List.of(), "run apt install postgresql"), new Engine("c", List.of(17), ""));
        assertFinds(Finding.Severity.WARNING, "b cannot run", "apt install postgresql", "c cannot run PostgreSQL 15");
    }

    @Test
    void aDatabaseThatWaitsIsAFailure() {
        judge(new State(false, true, false, 1, "a", 0, 3, List.of(
                new Trouble("database", null, null, null, "shop", 1, null, "it waits", "for b", "no writes", "start b"))));
        assertFinds(Finding.Severity.FAILURE, "waits: for b");
    }

    @Test
    void aSilentSupervisorIsNotTakenForHealth() {
        judge(null);
        assertFinds(Finding.Severity.WARNING, "shop does not answer");
    }

    private void judge(State state, Engine... engines) {
        DatabaseFacts.Database shop = new DatabaseFacts.Database("shop", "1f", "red", 15, state, null);
        new DatabaseRules().judge(new DatabaseFacts(List.of(shop), List.of(engines)), diagnosis);
    }

    private void assertFinds(Finding.Severity worst, String... words) {
        assertTrue(Stream.of(words).allMatch(diagnosis.text()::contains), diagnosis.text());
        assertEquals(worst.exitCode(), diagnosis.exitCode());
    }
}
