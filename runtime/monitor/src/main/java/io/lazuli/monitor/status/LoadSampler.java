package io.lazuli.monitor.status;

import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.monitor.diagnosis.DiagnosisOperations;
import io.lazuli.monitor.load.LoadCounters;
import io.lazuli.monitor.load.LoadFigures;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Asks all members for their counters. One that is too old, slow or gone is left out. One sample at a time. */
public final class LoadSampler {

    private static final long ANSWER_TIMEOUT_MILLIS = 1_500;

    private final DiagnosisOperations diagnosis;
    private final FabricService fabric;
    private volatile Map<String, LoadCounters> before = Map.of();

    public LoadSampler(DiagnosisOperations diagnosis, FabricService fabric) {
        this.diagnosis = diagnosis;
        this.fabric = fabric;
    }

    public CompletionStage<JsonObject> sample() {
        Map<String, CompletableFuture<Optional<LoadCounters>>> asked = new HashMap<>();
        diagnosis.formatLevels().keySet().forEach(node ->
                asked.put(node, inTime(diagnosis.ask(node, LoadCounters.TOPIC, "", 0).thenApply(LoadCounters::parse))));
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new))
                .thenCombine(inTime(fabric.instances(Optional.empty())), (all, instances) -> {
                    Map<String, LoadCounters> now = new HashMap<>();
                    asked.forEach((node, answer) -> answer.join().ifPresent(counters -> now.put(node, counters)));
                    JsonObject load = LoadFigures.between(before, now);
                    before = now;
                    instances.ifPresent(known -> load.put("instances", byState(known)));
                    return load;
                });
    }

    private static JsonObject byState(List<InstanceInfo> instances) {
        JsonObject counts = new JsonObject();
        instances.forEach(instance -> counts.put(instance.phase().word(), counts.getInteger(instance.phase().word(), 0) + 1));
        return counts;
    }

    private static <T> CompletableFuture<Optional<T>> inTime(CompletionStage<T> call) {
        return call.toCompletableFuture().handle((answer, failure) -> Optional.ofNullable(answer))
                .completeOnTimeout(Optional.empty(), ANSWER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }
}
