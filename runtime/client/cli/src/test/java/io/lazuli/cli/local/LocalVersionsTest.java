package io.lazuli.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.MirroredFile;
import io.lazuli.kernel.files.VersionDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalVersionsTest {

    private static final String VERSION = "a".repeat(64);
    private static final int NEXT_LEVEL = FormatLevel.UNDERSTOOD.highest() + 1;

    @TempDir
    private Path cloud;
    private Path upgraded;
    private Path empty;

    @BeforeEach
    void switchOneNode() throws IOException {
        upgraded = cloud.resolve("node-1");
        empty = Files.createDirectory(cloud.resolve("node-2"));
        Path home = VersionDirectory.of(upgraded).home(VERSION);
        Files.createDirectories(home.resolve("archives"));
        Path launcher = Files.writeString(Files.createDirectory(home.resolve("bin")).resolve("lazuli"), "new");
        assertTrue(launcher.toFile().setExecutable(true));
        Files.createSymbolicLink(home.resolve("link"), Path.of("bin/lazuli"));
        VersionDirectory.of(upgraded).select(new VersionDirectory.Selection(VERSION, NEXT_LEVEL, "1.0"));
    }

    @Test
    void anEmptyNodeGetsTheVersionOnceTheUpgradeIsFinished() throws IOException {
        assertFalse(getsVersion());
        VersionDirectory.of(upgraded).retainOnly(VERSION);
        assertTrue(getsVersion());

        Path home = VersionDirectory.of(empty).home(VERSION);
        assertEquals(VersionDirectory.of(upgraded).selection(), VersionDirectory.of(empty).selection());
        assertEquals(Path.of("bin/lazuli"), Files.readSymbolicLink(home.resolve("link")));
        assertEquals("new", Files.readString(home.resolve("link")));
        assertTrue(Files.isExecutable(home.resolve("link")));
        assertFalse(Files.exists(home.resolve("archives")));
    }

    @Test
    void aNodeThatHasRunKeepsItsVersionUnlessTheFormatLevelExcludesIt() throws IOException {
        VersionDirectory.of(upgraded).retainOnly(VERSION);
        Files.writeString(empty.resolve("node.id"), "node-2");
        assertFalse(getsVersion());
        MirroredFile.write(upgraded.resolve("format-level"), Integer.toString(NEXT_LEVEL));
        assertTrue(getsVersion());
    }

    @Test
    void anInterruptedCopyIsRepeated() throws IOException {
        VersionDirectory.of(upgraded).retainOnly(VERSION);
        Files.createDirectories(VersionDirectory.of(empty).scratch().resolve("bin"));
        assertTrue(getsVersion());
        assertEquals("new", Files.readString(VersionDirectory.of(empty).home(VERSION).resolve("bin/lazuli")));
    }

    @Test
    void aDamagedSourceIsReportedUnlessAnotherOneServes() throws IOException {
        VersionDirectory.of(upgraded).retainOnly(VERSION);
        Path damaged = cloud.resolve("node-3");
        Files.writeString(Files.createDirectories(damaged.resolve("versions")).resolve("current"), "?");
        assertTrue(LocalVersions.provide(empty, List.of(damaged)).orElseThrow().contains("is damaged"));
        assertEquals(Optional.empty(), LocalVersions.provide(empty, List.of(damaged, upgraded)));
        assertTrue(VersionDirectory.of(empty).selectsUpgrade());
    }

    private boolean getsVersion() throws IOException {
        assertEquals(Optional.empty(), LocalVersions.provide(empty, List.of(empty, upgraded)));
        return VersionDirectory.of(empty).selectsUpgrade();
    }
}
