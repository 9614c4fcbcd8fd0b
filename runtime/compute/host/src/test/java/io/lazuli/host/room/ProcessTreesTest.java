package io.lazuli.host.room;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProcessTreesTest {

    private final ImitatedKernel kernel = new ImitatedKernel();
    private final ProcessTrees trees = new ProcessTrees(kernel);

    @Test
    void aTreeHasDescendantsOrphansOfItsSessionAndThoseThatHaveLeftBoth() throws IOException {
        kernel.start(200, ImitatedKernel.NODE, 200);
        kernel.start(300, 200, 300);
        kernel.start(20, 300, 20);
        kernel.start(201, 1, 200);
        kernel.start(999, 1, 999);
        assertEquals(List.of(20L, 200L, 201L, 300L), pids(200, Set.of(200L)));

        kernel.kill(300);
        kernel.start(20, 1, 20);
        assertEquals(List.of(20L, 200L, 201L), pids(200, Set.of(200L)));
        assertEquals(new ProcessStat(20, 1, 20, 100, 3), trees.look(Set.of(200L)).get(200L).getFirst());
    }

    @Test
    void strangersAreReadOnceUntilANewRootComes() throws IOException {
        kernel.start(200, ImitatedKernel.NODE, 200);
        kernel.start(300, ImitatedKernel.NODE, 300);
        kernel.start(301, 300, 301);
        trees.look(Set.of(200L));
        kernel.reads.clear();

        trees.look(Set.of(200L));
        assertEquals(List.of(Path.of("/proc/200/stat")), kernel.reads);
        assertEquals(List.of(300L, 301L), pids(300, Set.of(200L, 300L)));
    }

    private List<Long> pids(long root, Set<Long> roots) throws IOException {
        return trees.look(roots).get(root).stream().map(ProcessStat::pid).toList();
    }
}
