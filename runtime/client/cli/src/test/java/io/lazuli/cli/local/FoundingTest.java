package io.lazuli.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.cli.local.Founding.Candidate;
import io.lazuli.cli.local.Founding.Data;
import io.lazuli.cli.local.Founding.Former;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FoundingTest {

    @Test
    void aNewCloudIsFoundedByItsFirstStorageNode() {
        assertEquals(former("node-1", "--form"), Founding.former(List.of(node("node-1", Data.NONE), node("node-2", Data.NONE))));
        assertEquals(former("node-2", "--form"), Founding.former(List.of(
                new Candidate("node-1", false, Data.NONE, false, false), node("node-2", Data.NONE))));
    }

    @Test
    void anEmptyNodeNeverFoundsBesideOneWithData() {
        assertEquals(former("node-3", "--form"), Founding.former(List.of(
                node("node-1", Data.NONE), node("node-2", Data.NONE), node("node-3", Data.KEPT))));
    }

    @Test
    void nobodyFoundsWhileADiskIsMissingOrOthersElsewhereAreKnown() {
        assertEquals(Optional.empty(), Founding.former(List.of(node("node-1", Data.NONE), node("node-2", Data.MISSING))));
        assertEquals(Optional.empty(), Founding.former(List.of(new Candidate("node-1", true, Data.NONE, false, true))));
    }

    @Test
    void aFirstStartThatWasInterruptedIsRepeated() {
        assertEquals(former("node-2", "--found"),
                Founding.former(List.of(new Candidate("node-2", true, Data.NONE, true, false))));
    }

    @Test
    void thePortsOfAnEmptiedConfigurationAreRestoredOnlyWhereTheyAreCertain() {
        assertEquals(Optional.of(300), LostConf.offset(List.of(1), Set.of("127.0.0.1:25820")));
        assertEquals(Optional.of(300), LostConf.offset(List.of(1, 2), Set.of("127.0.0.1:25820", "127.0.0.1:25920")));
        assertEquals(Optional.empty(), LostConf.offset(List.of(1), Set.of("127.0.0.1:25820", "127.0.0.1:25920")));
        assertEquals(Optional.empty(), LostConf.offset(List.of(1), Set.of("10.0.0.7:25520")));
        assertEquals(Optional.empty(), LostConf.offset(List.of(1), Set.of()));
    }

    private static Candidate node(String id, Data data) {
        return new Candidate(id, true, data, false, false);
    }

    private static Optional<Former> former(String id, String argument) {
        return Optional.of(new Former(id, argument));
    }
}
