package io.lazuli.fabric.routes;

import io.lazuli.api.Answer;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Call;
import io.lazuli.api.Routes;
import io.lazuli.api.fabric.Accepted;
import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.ScalingApi;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.RoleScaling;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.spec.role.ScaleRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What the API does with the scale rules of roles. */
record ScalingRoutes(FabricService fabric) {
    private static final String BLOCK = "scale.";

    void addTo(Routes routes) {
        routes.answer(ScalingApi.FOLLOW, this::follow);
    }

    private CompletionStage<Answer<Accepted>> follow(ScalingApi.FollowRule request, Call call) {
        Map<String, String> keys = request.keys().byKey();
        call.note("role " + request.role() + (keys.isEmpty() ? "" : " " + keys));
        UpdateService updates = fabric.on(call).updates();
        CompletionStage<Map<String, String>> byHand = keys.values().stream().anyMatch(String::isBlank)
                ? updates.config(request.name()).thenApply(config -> config.keys().getOrDefault(request.role(), Map.of()))
                : CompletableFuture.completedStage(Map.of());
        return byHand.thenCompose(known -> updates.followRule(request.name(), request.role(), change(request, known)))
                .thenApply(UpdateRoutes::answer);
    }

    /** A form sends all of its fields, so an empty one that was never set by hand is no error. */
    private static UpdateService.Change change(ScalingApi.FollowRule request, Map<String, String> byHand) {
        List<String> set = new ArrayList<>();
        List<String> unset = new ArrayList<>();
        request.keys().byKey().forEach((key, value) -> {
            if (!value.isBlank()) {
                set.add(Overrides.key(request.role(), BLOCK + key) + "=" + value);
            } else if (byHand.containsKey(BLOCK + key)) {
                unset.add(Overrides.key(request.role(), Overrides.KEYS + BLOCK + key));
            }
        });
        return ChangeParameters.read(new UpdateApi.Change(
                        request.requestId(), List.of(), List.of(), List.of(), List.of(), 0, null, null, unset, false),
                new ConfigApi.Settings(List.of(), List.of(), set));
    }

    static ScalingApi.Scaling scaling(RoleScaling scaling) {
        return new ScalingApi.Scaling(ApiJson.word(scaling.mode()), rule(scaling.rule()), scaling.decisions().stream()
                .map(one -> new ScalingApi.Decision(one.atMillis(), one.from(), one.to(), one.reason())).toList());
    }

    private static ScalingApi.Rule rule(ScaleRule rule) {
        boolean timed = !rule.timetable().isEmpty();
        return new ScalingApi.Rule(
                rule.min(), rule.max(), unlessZero(rule.messagesPerInstance()), rule.queue().isEmpty() ? null : rule.queue(),
                unlessZero(rule.requestsPerInstance()), unlessZero(rule.workPerInstance()), unlessZero(rule.cpuPercent()),
                timed ? rule.timetable() : null, timed ? rule.timeZone() : null, rule.shrinkAfterMillis());
    }

    private static Integer unlessZero(int target) {
        return target == 0 ? null : target;
    }
}
