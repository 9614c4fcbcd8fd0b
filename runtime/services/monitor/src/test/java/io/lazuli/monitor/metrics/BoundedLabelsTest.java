package io.lazuli.monitor.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.NodeCapacity;
import io.lazuli.spec.agent.NodeUse;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BoundedLabelsTest {

    @Test
    void aMuchBusierNameTakesThePlaceOfTheIdlestOnceAMinute() {
        List<String> removed = new ArrayList<>();
        Busiest<String, String> names = new Busiest<>(2, "other", name -> name, removed::add);
        names.rank(0);
        assertEquals(List.of("other", "a", "b", "a", "other"), Stream.of("other", "a", "b", "a", "c").map(names::use).toList());
        List.of("c", "c", "c", "d", "d", "d").forEach(names::use);
        names.rank(TimeUnit.SECONDS.toNanos(59));
        assertEquals(List.of(), removed);

        names.rank(TimeUnit.SECONDS.toNanos(60));

        assertEquals(List.of("b"), removed);
        assertEquals(List.of("a", "other", "c", "other"), Stream.of("a", "b", "c", "d").map(names::use).toList());
    }

    @Test
    void smallRolesAreAddedUpAndRestartsDoNotFallWhenAnInstanceLeaves() {
        InstanceSamples node = new InstanceSamples(1);
        assertShows(instances(node, "web:1", "web:5", "mail:1", "cron:2"),
                "instances{deployment='other',role='other',state='Ready'} 2.0",
                "instance_restarts_total{deployment='other',role='other'} 3.0",
                "instance_cpu_cores{deployment='shop',role='web'} 0.5", "room_cpu_cores 1.5",
                "instance_resident_bytes{deployment='other',role='other'} 2000.0");

        assertShows(instances(node, "web:2"), "instance_restarts_total{deployment='shop',role='web'} 7.0");
    }

    /** Each instance is given as {@code role:restarts}. */
    static String instances(InstanceSamples node, String... instances) {
        ScrapedSamples samples = new ScrapedSamples();
        List<InstanceStatus> statuses = IntStream.range(0, instances.length).mapToObj(index -> {
            String[] parts = instances[index].split(":", 2);
            return new InstanceStatus(
                    new InstanceKey("shop", parts[0], index), 1, InstanceState.READY, Integer.parseInt(parts[1]), 0, "", 0);
        }).toList();
        node.add(samples, statuses, new NodeUse(new NodeId("node-1"),
                statuses.stream().map(status -> new NodeUse.InstanceUse(status.key(), 1, 250, 1_000, 1)).toList(),
                new NodeCapacity(1_024, 1_500), ""));
        return samples.text();
    }

    static void assertShows(String scrape, String... lines) {
        for (String line : lines) {
            assertTrue(scrape.contains("\nlazuli_" + line.replace('\'', '"') + "\n"), () -> line + " is not in\n" + scrape);
        }
    }
}
