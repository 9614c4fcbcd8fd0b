package io.lazuli.monitor.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.monitor.diagnosis.DiagnosisOperations;
import io.lazuli.monitor.load.LoadCounters;
import io.lazuli.monitor.load.RequestTally;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Three members: one tells its load, one is too old for that, and one never answers. Nor does the fabric. */
class LoadSamplerTest implements DiagnosisOperations {

    @Test
    void oldAndSilentNodesAreLeftOutOfTheLoad() {
        FabricService silent = (FabricService) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {FabricService.class}, (proxy, method, arguments) -> new CompletableFuture<Void>());

        StatusApi.Load load = new LoadSampler(this, silent).sample().toCompletableFuture().join();

        assertEquals(List.of(new StatusApi.NodeLoad("node-1", 2, 10, 20, 30, 40, null, null, null)), load.nodes());
        assertNull(load.instances());
    }

    @Override
    public String ownNode() {
        return "node-1";
    }

    @Override
    public Map<String, Integer> formatLevels() {
        return Map.of("node-1", 7, "old", 6, "silent", 7);
    }

    @Override
    public CompletionStage<String> ask(String node, String topic, String id, long offset) {
        RequestTally none = new RequestTally(0, Collections.nCopies(RequestTally.BUCKETS, 0L));
        byte[] counters = ApiJson.write(new LoadCounters("a", 1, 1, 2, 10, 20, 30, 40, none, none));
        return switch (node) {
            case "node-1" -> CompletableFuture.completedStage(new String(counters, StandardCharsets.UTF_8));
            case "old" -> CompletableFuture.failedStage(new ApiException(404, "NodeNotFound", "too old"));
            default -> new CompletableFuture<>();
        };
    }
}
