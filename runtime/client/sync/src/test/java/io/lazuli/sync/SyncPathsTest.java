package io.lazuli.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SyncPathsTest {

    private static final LocalDate DAY = LocalDate.of(2026, 12, 25);

    @Test
    void aConflictCopyKeepsItsExtension() {
        assertEquals("a/report (conflict, laptop-2, 2026-12-25).odt", SyncPaths.conflictCopy("a/report.odt", "laptop-2", DAY, 1));
        assertEquals("a.b/.profile (conflict, x-y, 2026-12-25, 2)", SyncPaths.conflictCopy("a.b/.profile", "x/y", DAY, 2));
    }

    @Test
    void spellingsClashByCaseAndUnicodeForm() {
        assertTrue(SyncPaths.clash("caf\u00e9", "cafe\u0301"));
        assertTrue(SyncPaths.clash("a/Docs/x", "a/docs/y"));
        assertTrue(SyncPaths.clash("Ma\u00dfe", "MA\u1e9eE"));
        assertFalse(SyncPaths.clash("Ma\u00dfe.txt", "Masse.txt"));
        assertFalse(SyncPaths.clash("k\u0131r", "kir"));
        assertFalse(SyncPaths.clash("a/x", "b/X"));
        assertFalse(SyncPaths.clash("a/", "a/x"));
    }

    @Test
    void mostOfTheFilesAreManyEvenBelowTheLimit() {
        assertFalse(Decision.isMany(100, 1000, 100));
        assertTrue(Decision.isMany(101, 1000, 100));
        assertTrue(Decision.isMany(10, 19, 100));
        assertFalse(Decision.isMany(9, 9, 100));
    }

    @Test
    void everyNameWithoutAFlawStaysInsideAndCanBeKeptAside() {
        Random random = new Random(TestSeed.get());
        List<String> pieces =
                List.of("/", ".", "..", "a", "%", "+", " ", "-", "*", "\n", "\u00e9", "\uD83D\uDE00", "x".repeat(120));
        for (int i = 0; i < 2000; i++) {
            String name = SyncPaths.bare(random.ints(1 + random.nextInt(8), 0, pieces.size()).mapToObj(pieces::get)
                    .collect(Collectors.joining()));
            DisplacedFile.parse(name);
            if (SyncPaths.flaw(name).isPresent() || name.endsWith("/")) {
                continue;
            }
            Path path = Path.of("/root").resolve(name.replaceAll("[^\\p{ASCII}]", "u"));
            assertTrue(path.startsWith("/root") && path.normalize().equals(path), name);
            assertEquals(Optional.empty(), SyncPaths.flaw(SyncPaths.conflictCopy(name, name, DAY, i)), name);
            DisplacedFile aside = new DisplacedFile(Instant.ofEpochMilli(1_900_000_000_000L), i, "f".repeat(64), name);
            DisplacedFile read = DisplacedFile.parse(aside.fileName());
            assertTrue(aside.fileName().getBytes(UTF_8).length <= 255 && name.endsWith(read.name()), name);
            assertEquals(aside, new DisplacedFile(read.since(), read.number(), read.sha256(), name));
        }
    }
}
