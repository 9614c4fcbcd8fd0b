package io.lazuli.cli.top;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiJson;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FrameTest {

    private static final String STATUS = """
            {"cloud":"c","ready":true,"nodes":[{"id":"node-1","state":"up"},{"id":"node-2","state":"up"}]}""";
    private static final String DEPLOYMENTS = """
            [{"name":"shop","roles":[{"name":"idle","kind":"worker","instances":1,"ready":1},
              {"name":"web","kind":"web","instances":2,"ready":1}]}]""";
    private static final String METRICS = """
            # HELP lazuli_queue_messages Messages, visible or not
            lazuli_storage_request_duration_seconds_count{operation="put",service="queue",status="201"} %1$d
            lazuli_storage_request_duration_seconds_sum{operation="put",service="queue",status="201"} %1$d.0E-2
            lazuli_gateway_request_duration_seconds_count{deployment="shop",role="web",status="5xx"} %1$d
            lazuli_queue_messages{account="a",queue="short"} 1.0
            lazuli_queue_messages{account="a",queue="long"} %1$d
            lazuli_instance_cpu_cores{deployment="shop",role="web"} 0.25
            lazuli_instance_resident_bytes{deployment="shop",role="web"} 4096.0
            system_cpu_usage NaN
            """;

    @Test
    void ratesAreGainsPerSecondWithTheBusiestFirst() {
        Frame frame = Frame.between(reading(100, 0), reading(140, 2));
        assertEquals(20.0, frame.nodes().getFirst().storagePerSecond());
        assertEquals(10, frame.services().getFirst().requests().meanMillis(), 1e-6);
        assertEquals(new Frame.Queue("a/long", 140, 20, 0), frame.queues().getFirst());
        assertEquals(new Frame.Role("shop/web", "web", 1, 2, new Frame.Requests(20, 20, 0), 25.0, 4096L),
                frame.roles().getFirst());
        assertNull(frame.roles().getLast().residentBytes());
        String text = FrameText.of(frame, 1);
        assertTrue(text.matches("(?s).*a/long +140 +20.0 +0\nand 1 more.*"), text);
        assertTrue(text.matches("(?s).*CPU % +MEMORY\nshop/web [^\n]* 25.0 +4.*"), text);
    }

    @Test
    void aNodeThatStartedAgainHasNoNegativeRate() {
        assertEquals(3.0, Frame.between(reading(100, 0), reading(6, 2)).nodes().getFirst().storagePerSecond());
    }

    @Test
    void aSilentNodeIsNotShownAsIdle() {
        Frame frame = Frame.between(reading(1, 0), reading(1, 1));
        assertNull(frame.nodes().getLast().storagePerSecond());
        assertTrue(frame.warnings().getFirst().startsWith("node-2 gives no metrics"), frame.warnings().toString());
    }

    @Test
    void aDamagedLineSpoilsNoOther() {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 500; round++) {
            StringBuilder text = new StringBuilder(METRICS.formatted(round));
            random.ints(10, 0, text.length()).forEach(at -> text.setCharAt(at, "{}\"\\= ,e-.".charAt(random.nextInt(10))));
            assertEquals(List.of(new Scrape.Sample(Map.of("a", "} \\\" 1"), round)),
                    Scrape.parse(text + "\nwhole{a=\"} \\\" 1\"} " + round, 0).samples("whole"));
        }
    }

    private static Reading reading(int count, long second) {
        return new Reading(ApiJson.read(STATUS, StatusApi.Status.class), List.of(ApiJson.read(DEPLOYMENTS, Deployment[].class)),
                Map.of("node-1", Scrape.parse(METRICS.formatted(count), second * 1_000_000_000)));
    }
}
