package io.lazuli.host.room;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.SandboxLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProcessBudgetTest {

    @Test
    void theLowestLimitOfTheNodeIsItsTotal() {
        ImitatedKernel kernel = new ImitatedKernel();
        Optional<OwnCgroup> own = Optional.of(new OwnCgroup(true, ImitatedKernel.MOUNT, ImitatedKernel.SERVICE));
        kernel.files.put(Path.of("/proc/self/limits"), "Max processes             unlimited            unlimited   processes\n");
        kernel.files.put(Path.of("/proc/sys/kernel/pid_max"), "32768\n");
        assertEquals(32_768, ProcessBudget.detect(kernel, own, 4_096).total());
        kernel.files.put(Path.of("/proc/self/limits"), "Max processes             8000                 9000        processes\n");
        assertEquals(8_000, ProcessBudget.detect(kernel, own, 4_096).total());
        kernel.files.put(ImitatedKernel.SERVICE.resolve("pids.max"), "4000\n");
        assertEquals(4_000, ProcessBudget.detect(kernel, own, 4_096).total());
    }

    @Test
    void theLimitsOfThisMachineAreReadWhole() {
        assertTrue(ProcessBudget.detect(Kernel.THIS, Optional.empty(), 4_096).total() >= 100);
    }

    @Test
    void noSandboxGetsMoreThanHalfAndTheNodeKeepsAQuarter() {
        assertEquals(Optional.of(new SandboxLimits.Processes(4_096, 30_000)),
                new ProcessBudget(40_000, 4_096, true, false).rlimitOf(SandboxKind.PROGRAM));
        assertEquals(Optional.of(new SandboxLimits.Processes(2_000, 3_000)),
                new ProcessBudget(4_000, 4_096, true, true).rlimitOf(SandboxKind.CONTAINER));
    }

    @Test
    void theLimitOfAUserIsNotSetWhereItWouldCountTheNodeOrBindNothing() {
        assertEquals(List.of("5.14.0-70.el9", "6.1.0"), Stream.of("4.18.0", "5.4.0", "5.13.19", "5.14.0-70.el9", "6.1.0", "")
                .filter(ProcessBudget::countsByNamespace).toList());
        assertEquals(Optional.empty(), new ProcessBudget(4_000, 100, false, false).rlimitOf(SandboxKind.CONTAINER));
        assertEquals(Optional.empty(), new ProcessBudget(4_000, 100, true, true).rlimitOf(SandboxKind.PROGRAM));
    }

    @Test
    void whenProcessesRunShortTheProjectWithTheMostLosesItsLargestSandbox() {
        Map<String, Integer> sandboxes = Map.of("a/1", 400, "a/2", 450, "a/3", 400, "b/1", 750);
        assertEquals(Optional.empty(), victim(3_000, sandboxes));
        assertEquals(Optional.of("a/2"), victim(2_997, sandboxes));
    }

    private static Optional<String> victim(long total, Map<String, Integer> sandboxes) {
        return new ProcessBudget(total, 4_096, true, false)
                .victim(sandboxes.keySet(), name -> name.substring(0, 1), sandboxes::get);
    }
}
