package io.lazuli.cluster.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.NodeStartException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeFormatsTest {

    @TempDir
    Path directory;

    @Test
    void aNewNodeWritesItsLevelDown() throws Exception {
        NodeFormats.learn(directory);
        assertEquals(FormatLevel.UNDERSTOOD.lowest() + "\n", Files.readString(directory.resolve("format-level")));
    }

    @Test
    void dataOfTheFirstReleaseAreOpenedWithoutAWrite() throws Exception {
        Files.createDirectory(directory.resolve("store"));
        NodeFormats.learn(directory);
        assertFalse(Files.exists(directory.resolve("format-level")));
    }

    @Test
    void dataOfALaterLevelAreLeftAloneWithASentence() throws Exception {
        Path file = directory.resolve("format-level");
        int later = FormatLevel.UNDERSTOOD.highest() + 1;
        Files.writeString(file, later + "\n");
        NodeStartException refusal = assertThrows(NodeStartException.class, () -> NodeFormats.learn(directory));
        String expected = "the cloud is at level " + later + ": it is too old";
        assertTrue(refusal.getMessage().contains(expected), refusal.getMessage());
        assertEquals(later + "\n", Files.readString(file));
        Files.writeString(file, "");
        assertThrows(NodeStartException.class, () -> NodeFormats.learn(directory));
    }
}
