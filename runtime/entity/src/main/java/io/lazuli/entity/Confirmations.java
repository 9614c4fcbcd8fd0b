package io.lazuli.entity;

import io.lazuli.role.EntityException.Reason;
import io.lazuli.support.entity.Call;
import io.lazuli.support.link.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Holds answers until the store has confirmed, after they were given, that the shard is not replaced. One confirmation is under
 * way at a time, for all that waited. Used by the shard's thread alone.
 */
final class Confirmations {

    private record Held(Call call, Reply.Result result) {}

    private final Supplier<CompletionStage<?>> confirm;
    private final Executor actor;
    private List<Held> confirming = List.of();
    private List<Held> waiting = new ArrayList<>();

    /** @param confirm closes the shard if it fails */
    Confirmations(Supplier<CompletionStage<?>> confirm, Executor actor) {
        this.confirm = confirm;
        this.actor = actor;
    }

    void answer(Call call, Reply.Result result) {
        waiting.add(new Held(call, result));
        next();
    }

    boolean isEmpty() {
        return confirming.isEmpty();
    }

    void close(String why) {
        Stream.concat(confirming.stream(), waiting.stream()).forEach(held -> held.call().fail(Reason.OUTCOME_UNKNOWN, why));
    }

    private void next() {
        if (confirming.isEmpty() && !waiting.isEmpty()) {
            confirming = waiting;
            waiting = new ArrayList<>();
            confirm.get().thenRunAsync(() -> {
                confirming.forEach(held -> held.call().result().complete(held.result()));
                confirming = List.of();
                next();
            }, actor);
        }
    }
}
