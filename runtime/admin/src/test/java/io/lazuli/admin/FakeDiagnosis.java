package io.lazuli.admin;

import io.lazuli.monitor.diagnosis.DiagnosisOperations;
import io.lazuli.monitor.load.RequestTally;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Three members: one tells its load, one is too old for that, and one never answers. */
final class FakeDiagnosis implements DiagnosisOperations {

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
        JsonObject tally = new JsonObject().put("errors", 0).put("buckets", Collections.nCopies(RequestTally.BUCKETS, 0));
        return switch (node) {
            case "node-1" -> CompletableFuture.completedStage(new JsonObject()
                    .put("run", "a").put("nanos", 1).put("cpuNanos", 1).put("cores", 2).put("heapBytes", 10)
                    .put("maxHeapBytes", 20)
                    .put("diskFreeBytes", 30).put("diskTotalBytes", 40).put("storage", tally).put("web", tally).encode());
            case "old" -> CompletableFuture.failedStage(new AdminException(404, "NodeNotFound", "too old"));
            default -> new CompletableFuture<>();
        };
    }
}
