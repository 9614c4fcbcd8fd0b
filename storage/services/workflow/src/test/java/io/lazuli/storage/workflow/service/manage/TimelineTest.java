package io.lazuli.storage.workflow.service.manage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Failed;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Succeeded;
import io.lazuli.storage.workflow.proto.TaskScheduled;
import io.lazuli.storage.workflow.proto.Timer;
import io.lazuli.storage.workflow.rows.History;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class TimelineTest {

    private final List<Event> past = new ArrayList<>();
    private int steps;

    @Test
    void onlyACallWithTheNameAndInputOfAFailedOneIsItsAttempt() {
        int first = call("charge", "1", Map.of());
        episode();
        fail(first);
        int pause = timer();
        episode();
        fire(pause);
        call("charge", "2", Map.of());
        call("refund", "1", Map.of());

        assertEquals(List.of("step failed 1", "timer done 0", "step open 1", "step open 1"), shown());
    }

    @Test
    void aLoopThatPollsIsNoRetry() {
        for (int round = 0; round < 2; round++) {
            int poll = call("poll", "1", Map.of());
            episode();
            succeed(poll);
            int pause = timer();
            episode();
            fire(pause);
        }

        assertEquals(List.of("step done 1", "timer done 0", "step done 1", "timer done 0"), shown());
    }

    /** Calls of few names and inputs fail, pause and succeed in any order, and any number of them in one episode. */
    @Test
    void parallelRetriesAreGroupedWithoutTheirTimers() {
        SplittableRandom random = Seeds.random();
        for (int round = 0; round < 200; round++) {
            past.clear();
            boolean tagged = random.nextBoolean();
            List<Integer> attempts = random.ints(1 + random.nextInt(6), 1, 5).boxed().toList();
            List<Runnable> pending = new ArrayList<>();
            for (int i = 0; i < attempts.size(); i++) {
                attempt(tagged ? "same" : "input " + i, tagged ? steps : -1, attempts.get(i), Map.of(), pending);
            }
            while (!pending.isEmpty()) {
                episode();
                Collections.shuffle(pending, random);
                List<Runnable> taken = List.copyOf(pending.subList(0, 1 + random.nextInt(pending.size())));
                pending.removeAll(taken);
                taken.forEach(Runnable::run);
            }

            assertEquals(attempts.stream().map(count -> "step done " + count).toList(), shown());
        }
    }

    /** @param firstStep -1 for a worker that sets no tags */
    private void attempt(String input, int firstStep, int left, Map<String, String> tags, List<Runnable> pending) {
        int step = call("charge", input, tags);
        pending.add(left == 1 ? () -> succeed(step) : () -> {
            fail(step);
            int pause = timer();
            pending.add(() -> {
                fire(pause);
                attempt(input, firstStep, left - 1, firstStep < 0 ? Map.of() : Map.of("firstStep", "" + firstStep), pending);
            });
        });
    }

    private List<String> shown() {
        return Timeline.of(new History(Head.getDefaultInstance(), past, List.of())).stream().map(line -> line.entry(false))
                .map(entry -> entry.kind() + " " + entry.state() + " " + entry.attemptCount()).toList();
    }

    private void episode() {
        past.add(Events.episodeStarted(past.size()));
    }

    private int call(String name, String input, Map<String, String> tags) {
        return act(Events.at(past.size())
                .setTaskScheduled(TaskScheduled.newBuilder().setName(name).setInput(Events.text(input)).putAllTags(tags)));
    }

    private int timer() {
        return act(Events.at(past.size()).setTimerCreated(Timer.getDefaultInstance()));
    }

    private int act(Event.Builder action) {
        past.add(action.setId(steps).build());
        return steps++;
    }

    private void succeed(int step) {
        past.add(Events.at(past.size()).setTaskCompleted(Succeeded.newBuilder().setTaskId(step)).build());
    }

    private void fail(int step) {
        past.add(Events.at(past.size()).setTaskFailed(Failed.newBuilder().setTaskId(step)).build());
    }

    private void fire(int step) {
        past.add(Events.at(past.size()).setTimerFired(Timer.newBuilder().setTimerId(step)).build());
    }
}
