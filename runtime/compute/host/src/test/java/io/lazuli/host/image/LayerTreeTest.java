package io.lazuli.host.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.image.LayerEntry.Kind;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class LayerTreeTest {

    private static final List<String> NAMES = List.of("a", "b", "c", "..", ".", "", ".wh.a", ".wh...", ".wh..wh..opq");

    private final Random random = new Random(TestSeed.get());

    @Test
    void everyNameLeadsOnlyThroughDirectoriesOfTheLayer() throws IOException {
        for (int round = 0; round < 300; round++) {
            Set<Path> directories = new HashSet<>(Set.of(Path.of("/layer")));
            LayerTree tree = new LayerTree(entry -> {
                Path path = Path.of("/layer").resolve(entry.name());
                assertEquals(path.normalize(), path);
                assertTrue(directories.contains(path.getParent()), entry::toString);
                switch (entry.kind()) {
                    case DIRECTORY, OPAQUE_DIRECTORY -> directories.add(path);
                    case HARD_LINK -> assertTrue(directories.contains(Path.of("/layer").resolve(entry.target()).getParent()));
                    default -> directories.remove(path);
                }
            });
            for (int i = 0; i < 20; i++) {
                try {
                    tree.add(entry(randomPath(), Kind.values()[random.nextInt(Kind.values().length)], randomPath()));
                } catch (IOException refusal) {
                    assertTrue(refusal.getMessage().contains("'"), "it names the entry");
                }
            }
            tree.finish();
        }
    }

    @Test
    void endlessEntriesAreRefusedBeforeTheyFillTheHeap() {
        LayerTree tree = new LayerTree(entry -> { });
        assertTrue(assertThrows(IOException.class, () -> {
            for (int i = 0; i < 100; i++) {
                tree.add(entry(i + "/d".repeat(2_000), Kind.FILE, ""));
            }
        }).getMessage().contains("too many files"));
    }

    private static LayerEntry entry(String name, Kind kind, String target) {
        return new LayerEntry(name, kind, target, 0, LayerEntry.Attributes.IMPLICIT);
    }

    private String randomPath() {
        return random.ints(random.nextInt(1, 4), 0, NAMES.size()).mapToObj(NAMES::get).collect(Collectors.joining("/"));
    }
}
