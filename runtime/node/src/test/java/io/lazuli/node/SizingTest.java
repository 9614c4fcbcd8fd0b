package io.lazuli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.host.ResourceSettings;
import io.lazuli.kernel.config.SizedSetting;
import io.lazuli.kernel.config.Sizing;
import io.lazuli.kernel.config.Sizing.Heap;
import io.lazuli.storage.chunk.node.ChunkSettings;
import io.lazuli.storage.partition.PartitionSettings;
import io.lazuli.storage.protocol.http.HttpEdgeSettings;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The advice for large machines, against the defaults and the ranges of all modules. */
class SizingTest {

    private static final long GIB = 1L << 30;
    private static final int MACHINES = 300;
    private static final Set<String> ALL = Set.of("storage", "compute", "edge");
    private static final List<Set<String>> DUTIES = List.of(ALL, Set.of("storage"), Set.of("compute"), Set.of("edge"),
            Set.of("storage", "edge"), Set.of("compute", "edge"), Set.of("storage", "compute"));
    private static final Config DEFAULTS =
            ConfigFactory.parseResources("lazuli-pekko.conf").withFallback(ConfigFactory.defaultReferenceUnresolved()).resolve();
    private static final Map<String, Long> VALUES = SizedSetting.valuesOf(DEFAULTS);

    @Test
    void advisedSettingsAreAcceptedOnlyRaiseLeaveMostMemoryAndEndTheAdvice() {
        SplittableRandom random = new SplittableRandom(TestSeed.get());
        for (int i = 0; i < MACHINES; i++) {
            long memoryBytes = (long) (GIB * Math.pow(2, random.nextDouble(4, 14)));
            int cores = (int) Math.pow(2, random.nextDouble(11));
            Set<String> duties = DUTIES.get(random.nextInt(DUTIES.size()));
            long heapMib = random.nextLong(256, 1_500);
            Heap heap = new Heap(heapMib << 20, random.nextLong(32, heapMib) << 20, random.nextBoolean(), false);
            Map<String, Long> before = new TreeMap<>(VALUES);
            before.replaceAll((key, value) -> value * random.nextInt(1, 4));

            Sizing sizing = Sizing.of(memoryBytes, cores, duties, heap, before);

            String what = memoryBytes + " bytes, " + cores + " cores, " + duties + ": " + sizing;
            Config config = ConfigFactory.parseString(String.join("\n", sizing.settings()))
                    .withFallback(ConfigFactory.parseMap(before)).withFallback(DEFAULTS);
            StoreSettings.of(config);
            ChunkSettings.of(config);
            PartitionSettings.of(config);
            HttpEdgeSettings.of(config);
            Map<String, Long> after = SizedSetting.valuesOf(config);
            before.forEach((key, value) -> assertTrue(after.get(key) >= value, what));
            Heap raised = sizing.jvmOptions().isEmpty() ? heap : raised(heap, sizing);
            long takenBytes = raised.maxBytes() * 3 / 2 + ResourceSettings.of(config).storageCacheBytes();
            assertTrue(takenBytes <= memoryBytes * (duties.contains("compute") ? 0.25 : 0.4), what);
            assertTrue(Sizing.of(memoryBytes, cores, duties, raised, after).isEmpty(), what);
        }
    }

    @Test
    void theDefaultsFitASmallMachineAndASmallContainerThatSeesManyCores() {
        assertTrue(Sizing.of(12 * GIB, 12, ALL, Heap.DEFAULT, VALUES).isEmpty());
        assertTrue(Sizing.of(4 * GIB, 128, ALL, Heap.DEFAULT, VALUES).isEmpty());
    }

    @Test
    void aNodeGetsOnlyTheSettingsOfItsDuties() {
        assertEquals(SizedSetting.values().length, large(ALL, Heap.DEFAULT).settings().size());
        assertFalse(large(Set.of("edge"), Heap.DEFAULT).toString().contains("lazuli.store"));
        assertEquals(new Sizing(List.of("-Xmx2048m", "-Xms1024m", "-Xmn512m", "-XX:+UseG1GC"), List.of()),
                large(Set.of("compute"), Heap.DEFAULT));
    }

    @Test
    void anOwnersCollectorAndLimitOfDirectMemoryAreRespected() {
        String advice = large(ALL, new Heap(GIB, GIB / 8, false, true)).toString();
        assertFalse(advice.contains("GC") || advice.contains("max-buffered-bytes"), advice);
    }

    @Test
    void theDefaultHeapIsThatOfTheLauncher() throws IOException {
        assertTrue(Files.readString(Path.of("../bin/lazuli"))
                .contains("-Xmn" + (Heap.DEFAULT.youngBytes() >> 20) + "m -Xmx" + (Heap.DEFAULT.maxBytes() >> 20) + "m"));
    }

    private static Sizing large(Set<String> duties, Heap heap) {
        return Sizing.of(256 * GIB, 64, duties, heap, VALUES);
    }

    private static Heap raised(Heap before, Sizing sizing) {
        Heap after = new Heap(bytes(sizing, "-Xmx"), bytes(sizing, "-Xmn"), false, false);
        long initialBytes = bytes(sizing, "-Xms");
        assertTrue(before.youngBytes() <= after.youngBytes() && after.youngBytes() < initialBytes, sizing::toString);
        assertTrue(before.maxBytes() <= initialBytes && initialBytes <= after.maxBytes(), sizing::toString);
        return after;
    }

    private static long bytes(Sizing sizing, String name) {
        return sizing.jvmOptions().stream().filter(option -> option.startsWith(name))
                .mapToLong(option -> Long.parseLong(option.replaceAll("\\D", "")) << 20).findFirst().orElseThrow();
    }
}
