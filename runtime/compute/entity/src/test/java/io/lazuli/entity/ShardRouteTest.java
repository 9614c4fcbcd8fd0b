package io.lazuli.entity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.EntityException.Reason;
import io.lazuli.support.entity.Call;
import io.lazuli.support.link.Reply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShardRouteTest {

    private final ShardRoute<String> route = new ShardRoute<>(new AtomicLong()::incrementAndGet);

    @Test
    void whatAClosingShardHasNotTakenGoesToItsSuccessorInOrder() {
        route.located("old", 1);
        Call taken = add("1");
        add("2");
        add("3");
        route.send();
        route.closed("old", 1);
        add("4");
        assertEquals(List.of(), route.send());
        route.located("new", 2);
        route.located("old", 1);
        assertEquals(List.of("new 2", "new 3", "new 4"),
                route.send().stream().map(sent -> sent.shard() + " " + sent.call().key()).toList());
        route.answered(1, Reply.Result.HANDLED);
        assertTrue(taken.result().getNow(null).isAnswer());
    }

    @Test
    void onlyWhatWasNeverSentIsSaidToBeNotHandled() {
        route.located("killed", 1);
        Call lost = add("1");
        route.send();
        route.lost("killed");
        route.located("silent", 2);
        Call late = add("2");
        assertEquals(1, route.send().size());
        Call unsent = add("3");
        route.expire(Duration.ofSeconds(1).toNanos());
        assertEquals(List.of(Reason.OUTCOME_UNKNOWN, Reason.TIMED_OUT, Reason.UNAVAILABLE),
                Stream.of(lost, late, unsent).map(call -> call.result().getNow(null).failure().orElseThrow()).toList());
        assertTrue(route.isIdle());
    }

    private Call add(String key) {
        Call call = Call.of(key, new byte[0], 1_000, 0);
        route.add(call);
        return call;
    }
}
