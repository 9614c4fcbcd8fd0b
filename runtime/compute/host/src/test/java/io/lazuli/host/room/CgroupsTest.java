package io.lazuli.host.room;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.agent.NodeCapacity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Cgroup v2, against an imitation. {@code ResourceLimitsTest} has the cgroups of the machine. */
class CgroupsTest {

    private static final Path SERVICE = ImitatedKernel.SERVICE;
    private static final Path ROLES = SERVICE.resolve("lazuli-a-roles");
    private static final long PROGRAM = 200;

    private final ImitatedKernel kernel = new ImitatedKernel();
    private final Cgroups cgroups = node("lazuli-a");

    CgroupsTest() {
        kernel.start(PROGRAM, ImitatedKernel.NODE, PROGRAM);
    }

    @Test
    void theNodeMovesToALeafAndAProgramGetsItsLimitsBelowThoseOfAllRoles() throws IOException {
        kernel.start(150, ImitatedKernel.NODE, 150);
        kernel.start(151, 1, 150);

        cgroups.confine(Controller.MEMORY, "shop.web-1", 64, List.of(PROGRAM));
        cgroups.confine(Controller.CPU, "shop.web-1", 250, List.of(PROGRAM));

        Path leaf = SERVICE.resolve("lazuli-a-node");
        assertEquals(Map.of(ImitatedKernel.NODE, leaf, 150L, leaf, 151L, leaf, PROGRAM, ROLES.resolve("shop.web-1")),
                kernel.groupOf);
        assertEquals(List.of("67108864", "0", "1", "25000 100000", "25"),
                values(ROLES.resolve("shop.web-1"),
                        "memory.max", "memory.swap.max", "memory.oom.group", "cpu.max", "cpu.weight"));
        assertEquals(List.of("1073741824", "0"), values(ROLES, "memory.max", "memory.oom.group"));
        assertEquals(List.of("max", "max 100000"), values(leaf, "memory.max", "cpu.max"));
    }

    @Test
    void aSandboxWithoutResourcesHasItsLimitOfProcessesOutsideTheMemoryOfAllRoles() throws IOException {
        kernel.start(201, ImitatedKernel.NODE, 201);
        cgroups.confine(Controller.MEMORY, "shop.web-1", 64, List.of(PROGRAM));
        cgroups.confine(Controller.PIDS, "shop.web-1", 100, List.of(PROGRAM));

        Path group = cgroups.confineProcessesOnly("shop.free-2", 100, List.of(201L)).directory();

        assertEquals(List.of("100", "67108864"), values(kernel.groupOf.get(PROGRAM), "pids.max", "memory.max"));
        assertEquals(List.of("100"), values(kernel.groupOf.get(201L), "pids.max"));
        assertEquals(List.of("3000", "max"), values(group.getParent(), "pids.max", "memory.max"));
        assertEquals(List.of("max"), values(kernel.groupOf.get(ImitatedKernel.NODE), "pids.max"));
        cgroups.remove("shop.free-2");
        assertFalse(kernel.exists(group.getParent()));
    }

    @Test
    void aKillAtTheOwnLimitIsToldFromOneForALackAbove() throws IOException {
        Cgroup group = cgroups.confine(Controller.MEMORY, "shop.web-1", 64, List.of(PROGRAM));
        assertFalse(group.hasOomKill());
        kernel.files.put(group.directory().resolve("memory.events"), "max 0\noom 0\noom_kill 2\noom_group_kill 1\n");
        assertTrue(group.hasOomKill() && !group.hasReachedMemoryLimit());
        kernel.files.put(group.directory().resolve("memory.events"), "max 9\noom 1\noom_kill 2\n");
        assertTrue(group.hasReachedMemoryLimit());
    }

    @Test
    void theLastRunTakesTheGroupOfAllRolesAlongAndTheNextMakesItAgain() throws IOException {
        cgroups.confine(Controller.MEMORY, "shop.web-1", 64, List.of(PROGRAM));
        kernel.start(201, PROGRAM, 201);
        cgroups.remove("shop.web-1");

        assertEquals(Set.of(ImitatedKernel.NODE), kernel.groupOf.keySet());
        assertFalse(kernel.exists(ROLES));
        kernel.start(202, ImitatedKernel.NODE, 202);
        assertEquals(List.of(202L), cgroups.confine(Controller.MEMORY, "shop.web-2", 64, List.of(202L)).processes());
    }

    @Test
    void aNodeRemovesWhatItLeftWhenItWasKilledButNothingOfAnother() throws IOException {
        cgroups.confine(Controller.MEMORY, "shop.web-1", 64, List.of(PROGRAM));

        node("lazuli-b").removeAll();
        assertTrue(kernel.groupOf.containsKey(PROGRAM));
        node("lazuli-a").removeAll();
        assertFalse(kernel.groupOf.containsKey(PROGRAM) || kernel.exists(ROLES));
        assertNotEquals(Cgroups.prefix(Path.of("/cloud/node-1")), Cgroups.prefix(Path.of("/cloud/node-2")));
    }

    @Test
    void aGroupThatIsSharedOrNotDelegatedIsLeftAsItIs() {
        kernel.start(50, 1, 50);
        assertRefused(Controller.MEMORY, "shares " + SERVICE + " with other processes, such as 50");
        kernel.kill(50);
        kernel.groups.get(ImitatedKernel.MOUNT).remove("cpu");
        assertRefused(Controller.CPU, "'cpu' is not delegated");
        kernel.delegated = false;
        assertRefused(Controller.MEMORY, "lazuli-a-node");
    }

    private void assertRefused(Controller controller, String words) {
        String message =
                assertThrows(IOException.class, () -> cgroups.confine(controller, "a.b-1", 64, List.of(PROGRAM))).getMessage();
        assertTrue(message.contains(words), message);
        assertEquals(Set.of(ImitatedKernel.MOUNT, SERVICE), kernel.groups.keySet());
    }

    private List<String> values(Path group, String... names) throws IOException {
        List<String> values = new ArrayList<>();
        for (String name : names) {
            values.add(kernel.read(group.resolve(name)));
        }
        return values;
    }

    private Cgroups node(String prefix) {
        OwnCgroup own = new OwnCgroup(true, ImitatedKernel.MOUNT, SERVICE);
        return new Cgroups(kernel, Map.of(Controller.MEMORY, own, Controller.CPU, own, Controller.PIDS, own), prefix,
                ImitatedKernel.NODE, new NodeCapacity(1_024, 1_500), new MachineSize(2L << 30, 2_000), 3_000);
    }
}
