package io.lazuli.monitor.status;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.monitor.diagnosis.DiagnosisOperations;
import io.lazuli.monitor.load.LoadCounters;
import io.lazuli.monitor.load.LoadFigures;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Asks all members for their counters. One that is too old, slow or gone is left out. One sample at a time. */
final class LoadSampler {

    private static final long ANSWER_TIMEOUT_MILLIS = 1_500;

    private final DiagnosisOperations diagnosis;
    private final FabricService fabric;
    private volatile Map<String, LoadCounters> before = Map.of();

    LoadSampler(DiagnosisOperations diagnosis, FabricService fabric) {
        this.diagnosis = diagnosis;
        this.fabric = fabric;
    }

    CompletionStage<StatusApi.Load> sample() {
        Map<String, CompletableFuture<Optional<LoadCounters>>> asked = new HashMap<>();
        diagnosis.formatLevels().keySet().forEach(node ->
                asked.put(node, inTime(diagnosis.ask(node, LoadCounters.TOPIC, "", 0).thenApply(LoadCounters::parse))));
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new))
                .thenCombine(inTime(fabric.instances(Optional.empty())), (all, instances) -> {
                    Map<String, LoadCounters> now = new HashMap<>();
                    asked.forEach((node, answer) -> answer.join().ifPresent(counters -> now.put(node, counters)));
                    StatusApi.Load load = LoadFigures.between(before, now, instances.map(LoadSampler::byState).orElse(null));
                    before = now;
                    return load;
                });
    }

    private static Map<String, Integer> byState(List<InstanceInfo> instances) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        instances.forEach(instance -> counts.merge(instance.phase().word(), 1, Integer::sum));
        return counts;
    }

    private static <T> CompletableFuture<Optional<T>> inTime(CompletionStage<T> call) {
        return call.toCompletableFuture().handle((answer, failure) -> Optional.ofNullable(answer))
                .completeOnTimeout(Optional.empty(), ANSWER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }
}
