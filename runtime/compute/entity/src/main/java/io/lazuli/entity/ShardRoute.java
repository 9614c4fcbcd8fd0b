package io.lazuli.entity;

import io.lazuli.role.EntityException.Reason;
import io.lazuli.support.entity.Call;
import io.lazuli.support.link.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * One node's calls to one shard, in their order. A call is sent again only if the shard has said that it did not take it. Pure.
 *
 * @param <S> names one start of the shard
 */
final class ShardRoute<S> {

    static final int MAX_CALLS = 2_048;

    record Sent<S>(long number, S shard, Call call) {}

    private final LongSupplier numbers;
    private final Deque<Call> waiting = new ArrayDeque<>();
    private final NavigableMap<Long, Sent<S>> sent = new TreeMap<>();
    private Optional<S> shard = Optional.empty();
    private long epoch;

    /** @param numbers rise over all routes of the node */
    ShardRoute(LongSupplier numbers) {
        this.numbers = numbers;
    }

    Optional<S> shard() {
        return shard;
    }

    boolean isIdle() {
        return waiting.isEmpty() && sent.isEmpty();
    }

    void add(Call call) {
        if (waiting.size() + sent.size() >= MAX_CALLS) {
            call.fail(Reason.BUSY, MAX_CALLS + " commands of this node are under way to this key and its neighbours");
        } else {
            waiting.add(call);
        }
    }

    /** What is to be sent now; it counts as sent. */
    List<Sent<S>> send() {
        List<Sent<S>> now = new ArrayList<>();
        while (shard.isPresent() && !waiting.isEmpty()) {
            now.add(new Sent<>(numbers.getAsLong(), shard.get(), waiting.remove()));
            sent.put(now.getLast().number(), now.getLast());
        }
        return now;
    }

    /** A known shard gives way only to one that has fenced it. Its calls stay open, since its last words may be under way. */
    void located(S found, long foundEpoch) {
        if (shard.isEmpty() || foundEpoch > epoch) {
            shard = Optional.of(found);
            epoch = foundEpoch;
        }
    }

    void answered(long number, Reply.Result result) {
        Optional.ofNullable(sent.remove(number)).ifPresent(open -> open.call().result().complete(result));
    }

    /** The shard takes no call after this number. It still answers the others. */
    void closed(S closed, long lastTaken) {
        boolean overtaken = !shard.equals(Optional.of(closed));
        for (Sent<S> untaken : remove(open -> open.shard().equals(closed) && open.number() > lastTaken).reversed()) {
            if (overtaken) {
                untaken.call().fail(Reason.UNAVAILABLE, "the key has moved");
            } else {
                waiting.addFirst(untaken.call());
            }
        }
        shard = shard.filter(known -> overtaken);
    }

    /** The shard has ended without a word. */
    void lost(S lost) {
        remove(open -> open.shard().equals(lost))
                .forEach(open -> open.call().fail(Reason.OUTCOME_UNKNOWN, "the node of this key was lost before it answered"));
        shard = shard.filter(known -> !known.equals(lost));
    }

    void expire(long nowNanos) {
        remove(open -> open.call().leftMillis(nowNanos) <= 0)
                .forEach(open -> open.call().result().complete(Reply.Result.TIMED_OUT));
        waiting.stream().filter(call -> call.leftMillis(nowNanos) <= 0).forEach(
                call -> call.fail(Reason.UNAVAILABLE, "no instance took the command in time; 'lazuli ps' shows their states"));
        waiting.removeIf(call -> call.result().isDone());
    }

    private List<Sent<S>> remove(Predicate<Sent<S>> which) {
        List<Sent<S>> removed = sent.values().stream().filter(which).toList();
        removed.forEach(open -> sent.remove(open.number()));
        return removed;
    }
}
