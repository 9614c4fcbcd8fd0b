package io.lazuli.backup.pack;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.backup.destination.Destination;
import io.lazuli.testsupport.TestSeed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackTest {

    private final long seed = TestSeed.get();
    private final Random random = new Random(seed);

    @Test
    void tarAndTheCatalogFindTheSameBytes(@TempDir Path folder) throws Exception {
        Destination destination = Destination.of(folder.toString(), Optional.empty());
        Map<String, byte[]> pieces = new HashMap<>();
        try (PackWriter writer = new PackWriter(destination, "0123456789abcdef", 0, 1 << 20)) {
            for (int length : new int[] {1, 511, 512, 513, 1 + random.nextInt(9000)}) {
                String name = "contents/" + "x".repeat(100 - pieces.size()) + "/000000";
                pieces.put(name, new byte[length]);
                random.nextBytes(pieces.get(name));
                writer.add(name, pieces.get(name));
            }
            writer.flush();
        }

        Process tar = new ProcessBuilder("tar", "-xf", "packs/0123456789abcdef-000000.tar").directory(folder.toFile()).start();

        assertEquals(0, tar.waitFor());
        Catalog catalog = Catalog.load(destination);
        for (String name : pieces.keySet()) {
            assertArrayEquals(pieces.get(name), Files.readAllBytes(folder.resolve(name)), "seed " + seed);
            assertArrayEquals(pieces.get(name), catalog.read(name), "seed " + seed);
        }
    }

    @Test
    void theTableFindsAllRowsOfANameAsItGrows() {
        PieceTable table = new PieceTable(1);
        Map<String, List<Integer>> expected = new HashMap<>();
        for (int row = 0; row < 10_000; row++) {
            String name = "piece" + random.nextInt(6000);
            table.add(name, -row);
            expected.computeIfAbsent(name, any -> new ArrayList<>()).add(row);
        }

        expected.forEach((name, rows) -> {
            assertEquals(rows, table.find(name), "seed " + seed);
            assertEquals(rows, table.namesakes(rows.getLast()), "seed " + seed);
            assertEquals(-rows.getLast(), table.column(rows.getLast(), 0), "seed " + seed);
        });
        assertEquals(List.of(), table.find("other"));
    }
}
