package io.lazuli.fabric.service.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.projects.StorageQuotas;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Quotas of storage beside versions that do not know them. */
class StorageQuotasTest {

    private static final ProjectEntry PLAIN = ProjectEntry.open("blue", "blue", true, new Quotas(7, 0), 1);
    private static final ProjectEntry LIMITED = PLAIN.withStorage(new StorageQuotas(1, 2, 3, 4));

    @Test
    void theyWaitForTheirFormatLevel() {
        changesAt(FormatLevel.SHARES).requireLevel(LIMITED);
        changesAt(FormatLevel.SHARES - 1).requireLevel(PLAIN);

        String message =
                assertThrows(FabricException.class, () -> changesAt(FormatLevel.SHARES - 1).requireLevel(LIMITED)).getMessage();
        assertTrue(message.contains("upgrade and start all nodes"), message);
    }

    @Test
    void theirBackupLacksAPropertyThatEarlierVersionsNeed() {
        ObjectNode properties = ProjectTransfer.properties(LIMITED);

        assertEquals("""
                {"account":"blue","sandbox":true,"maxMemoryMib":0,"createdAtMillis":1,"storage":{"databases":1,"databasesMib":2,\
                "imagesMib":3,"snapshotsMib":4},"maxInstancesWithStorage":7}""", properties.toString());
        assertEquals(LIMITED,
                ProjectTransfer.entry(new Item(ItemKind.PROJECT, "", "blue", properties, TransferJson.object(), "")));
    }

    @Test
    void aProjectWithoutThemIsSavedAsBefore() {
        assertTrue(ProjectTransfer.properties(PLAIN).has("maxInstances"));
        assertFalse(ProjectTransfer.properties(PLAIN).has("storage"));
    }

    private static ProjectChanges changesAt(int level) {
        StoredProjects stored = new StoredProjects(null, FormatLevel.at(level), Clock.system(), List::of);
        return new ProjectChanges(new CloudProjects(stored, null, null, null, "", null, List::of), null, null, null, null);
    }
}
