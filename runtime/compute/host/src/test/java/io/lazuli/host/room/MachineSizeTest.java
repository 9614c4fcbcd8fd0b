package io.lazuli.host.room;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.ResourceSettings;
import io.lazuli.spec.agent.NodeCapacity;
import io.lazuli.testsupport.TestSeed;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MachineSizeTest {

    private static final long GIB = 1L << 30;
    private static final MachineSize MACHINE = new MachineSize(16 * GIB, 8_000);
    private static final String V2_MOUNT = "35 24 0:30 / /sys/fs/cgroup rw,nosuid shared:9 - cgroup2 cgroup2 rw,nsdelegate\n";
    private static final String V1_GROUPS = "5:cpuset:/\n4:memory:/docker/abc\n2:cpu,cpuacct:/docker/abc\n0::/\n";
    private static final String V1_MOUNTS = """
            39 36 0:35 / /c/cpuset rw - cgroup cgroup rw,cpuset
            40 36 0:36 /docker/abc /c/my\\040memory ro master:3 - cgroup cgroup rw,memory
            41 36 0:37 /docker/abc /c/cpu ro - cgroup cgroup rw,cpu,cpuacct
            46 36 0:42 / /c/unified rw - cgroup2 cgroup2 rw
            """;

    private final ImitatedKernel kernel = new ImitatedKernel();

    @Test
    void withV2TheLowestLimitAboveTheNodeCountsAlsoAfterItHasMovedToItsLeaf() {
        kernel.groups.put(ImitatedKernel.SERVICE.resolve("inner"), Set.of());
        kernel.files.put(ImitatedKernel.SERVICE.resolve("memory.max"), 2 * GIB + "\n");
        kernel.files.put(ImitatedKernel.SERVICE.resolve("cpu.max"), "150000 100000\n");

        assertEquals(new MachineSize(2 * GIB, 1_500), sizeIn("0::/lazuli.service/inner/lazuli-a-node\n", V2_MOUNT));
        assertEquals(ImitatedKernel.SERVICE.resolve("inner"),
                Cgroups.findOwn(kernel, "lazuli-a").get(Controller.CPU).directory());
        assertEquals(MACHINE, sizeIn("0::/other.service\n", V2_MOUNT));
        assertEquals(MACHINE, sizeIn("0::/../lazuli.service\n", V2_MOUNT));
    }

    @Test
    void withV1AContainerHasItsGroupAsTheRootOfTheMount() {
        kernel.files.put(Path.of("/c/my memory/memory.limit_in_bytes"), "9223372036854771712\n");
        kernel.files.put(Path.of("/c/cpu/cpu.cfs_quota_us"), "-1\n");
        kernel.files.put(Path.of("/c/cpu/cpu.cfs_period_us"), "100000\n");
        assertEquals(MACHINE, sizeIn(V1_GROUPS, V1_MOUNTS));

        kernel.files.put(Path.of("/c/my memory/memory.stat"), "rss 1\nhierarchical_memory_limit " + GIB + "\n");
        kernel.files.put(Path.of("/c/cpu/cpu.cfs_quota_us"), "50000\n");
        assertEquals(new MachineSize(GIB, 500), sizeIn(V1_GROUPS, V1_MOUNTS));
    }

    @Test
    void aNodeOffersWhatItAndItsStorageDoNotNeedUnlessItIsTold() {
        MachineSize small = new MachineSize(2 * GIB, 2_000);
        assertEquals(new NodeCapacity(1_152, 1_750), small.offer(settings(OptionalInt.empty(), 0), GIB / 2));
        assertEquals(new NodeCapacity(1_044, 1_500), small.offer(settings(OptionalInt.empty(), 108 << 20), GIB / 2));
        assertEquals(new NodeCapacity(0, 150), new MachineSize(GIB, 300).offer(settings(OptionalInt.empty(), 0), GIB));
        assertEquals(new NodeCapacity(7, 7), small.offer(settings(OptionalInt.of(7), 0), GIB));
    }

    @Test
    void aMountPointThatIsNotAbsoluteIsPassedOver() {
        for (String point : List.of("", "c")) {
            assertEquals(Optional.empty(),
                    OwnCgroup.find(Controller.MEMORY, "0::/a\n", "1 2 0:3 / " + point + " rw - cgroup2 cgroup2 rw\n"));
        }
    }

    @Test
    void noTextOfTheKernelMakesItFailOrLeadsOutOfTheMount() {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 2_000; round++) {
            OwnCgroup.find(Controller.MEMORY, damaged(V1_GROUPS, random), damaged(V1_MOUNTS, random))
                    .ifPresent(own -> assertTrue(own.directory().startsWith(own.mount()), own.toString()));
            ProcessStat.parse(7, damaged("7 (a) b) S 1 7 7 0 -1 0 0 0 0 0 1 2 3 4 20 0 1 0", random))
                    .ifPresent(process -> assertTrue(process.cpuMillis() >= 0, process.toString()));
        }
    }

    private static String damaged(String text, Random random) {
        StringBuilder changed = new StringBuilder(text);
        random.ints(4, 0, text.length()).forEach(at -> changed.setCharAt(at, " :/\\-.,\n)0".charAt(random.nextInt(10))));
        return changed.toString();
    }

    private MachineSize sizeIn(String memberships, String mounts) {
        kernel.files.put(Path.of("/proc/self/cgroup"), memberships);
        kernel.files.put(Path.of("/proc/self/mountinfo"), mounts);
        return MACHINE.within(kernel, Cgroups.findOwn(kernel, "lazuli-a"));
    }

    private static ResourceSettings settings(OptionalInt told, long storageCacheBytes) {
        return new ResourceSettings(told, told, true, 1_000, storageCacheBytes, 4_096);
    }
}
