package io.lazuli.fabric.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.network.Destination;
import io.lazuli.service.network.NetworkPolicy;
import io.lazuli.service.network.ProjectNetwork;
import io.lazuli.service.network.ProjectNetwork.SharedPort;
import io.lazuli.service.projects.StorageQuotas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The networks in the document of projects. */
class ProjectTableTest {

    @Test
    void aTableWithoutNetworksHasTheFormThatEarlierVersionsWrite() {
        ProjectTable table = ProjectTable.INITIAL.added(ProjectEntry.open("blue", "blue", true, Quotas.NONE, 1));

        assertFalse(table.hasNetworkSettings() || table.text().contains("network"));
        assertEquals(new NetworkPolicy(List.of(), List.of(), Map.of(),
                        Map.of("default", ProjectNetwork.DEFAULT, "blue", ProjectNetwork.DEFAULT)),
                ProjectTable.of(Optional.of(table.text())).networkPolicy());
    }

    @Test
    void aTableWithNetworksKeepsTheFormThatCloudsAndBackupsHave() throws IOException {
        String stored = Files.readString(Path.of("src/test/resources/golden/projects.json")).strip();

        assertEquals(stored, ProjectTable.of(Optional.of(stored)).text());
    }

    @Test
    void theLargestTableFitsIntoItsDocumentAndTakesNoMore() {
        Destination longest = Destination.parse("[ffff:ffff:ffff:ffff:ffff:ffff:ffff:fffe/127]:10000-20000").orElseThrow();
        String name = "x".repeat(63);
        ProjectNetwork rules = new ProjectNetwork(Optional.of(List.of()),
                Collections.nCopies(ProjectTable.MAX_DESTINATIONS / ProjectTable.MAX_PROJECTS, longest), Collections.nCopies(
                        ProjectTable.MAX_SHARED_PORTS / ProjectTable.MAX_PROJECTS, new SharedPort(name, name, 65_535, name)));
        SortedMap<String, ProjectEntry> entries = new TreeMap<>();
        IntStream.range(0, ProjectTable.MAX_PROJECTS).mapToObj("%063d"::formatted).forEach(project -> entries.put(project,
                ProjectEntry.open(project, "a".repeat(24), true,
                        new Quotas(Integer.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE), Long.MAX_VALUE)
                        .createdBy("f".repeat(16)).in(ProjectEntry.Phase.CLOSING, name).withNetwork(true).withRules(rules)));
        ProjectTable table = new ProjectTable(entries, new CloudNetwork(
                Collections.nCopies(RuleList.MAX_ENTRIES, longest.ports()), Collections.nCopies(RuleList.MAX_ENTRIES, longest)));

        assertTrue(table.text().length() <= Documents.MAX_BYTES);
        assertEquals(table, ProjectTable.of(Optional.of(table.text())));
        assertThrows(FabricException.class,
                () -> table.changedRules(entries.firstKey(), own -> own.withEgress(Optional.of(List.of(longest)))));
    }

    @Test
    void aFullTableRefusesMoreSettingsAndCanStillLoseSome() {
        ProjectEntry blue = ProjectEntry.open("blue", "blue", true, new Quotas(10, 0), 1);
        int freeBytes = ProjectTable.MAX_SETTINGS_BYTES - ProjectTable.INITIAL.added(blue.createdBy("x")).text().length();
        ProjectTable full = ProjectTable.INITIAL.added(blue.createdBy("x".repeat(1 + freeBytes)));
        full.requireRoomAfter(ProjectTable.INITIAL);
        ProjectTable overfull = full.changed("blue", entry -> entry.withStorage(new StorageQuotas(1, 0, 0, 0)));

        FabricException refusal = assertThrows(FabricException.class, () -> overfull.requireRoomAfter(full));
        assertEquals(FabricErrorCode.QUOTA_EXCEEDED, refusal.code());
        overfull.changed("blue", entry -> entry.with(true, Quotas.NONE)).requireRoomAfter(overfull);
        ProjectTable closing = full.closing("blue", new UUID(0, 0).toString());
        closing.requireRoomAfter(full);
        assertTrue(closing.text().length() <= Documents.MAX_BYTES);
    }
}
