package io.lazuli.support.workflow;

import static io.lazuli.support.workflow.TestHistory.FIRST;
import static io.lazuli.support.workflow.TestHistory.SECOND;
import static io.lazuli.support.workflow.TestHistory.WORK;
import static io.lazuli.support.workflow.TestHistory.failing;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.Pending;
import io.lazuli.role.Signal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SentSignalsTest {

    private final TestHistory history = new TestHistory("w");

    @Test
    void anUpdateThatRemovesAddsOrRenamesARecordedSendIsHeld() throws InterruptedException {
        history.proceed(sending(FIRST));
        history.complete(0);

        assertHeld("as action 1 the history has the sent signal 'first', but the code waits for the step 'work'", sending());
        assertHeld("as action 2 the history has a wait, but the code sends the signal 'first'", sending(FIRST, FIRST));
        assertHeld("has the sent signal 'first', but the code sends the signal 'second'", sending(SECOND));
        assertEquals(new Action.SendSignal(2, "other", "second", null), history.proceed(sending(FIRST)).getFirst());
    }

    @Test
    void aSendThatAnEarlierVersionHasNotRecordedStillReplays() throws InterruptedException {
        history.past.addAll(List.of(new HistoryEvent.EpisodeStarted(0), new HistoryEvent.Started("", null),
                new HistoryEvent.TaskScheduled(0, "flow.work"), new HistoryEvent.EpisodeStarted(1),
                new HistoryEvent.Completed(0, null), new HistoryEvent.TimerCreated(2)));
        Episode episode = new Episode("w", "e", history.past,
                List.of(new HistoryEvent.EpisodeStarted(2), new HistoryEvent.TimerFired(2)), true);

        Decision withTheSend = failing(flow -> {
            Pending<String> work = flow.start(WORK, "");
            flow.send("other", FIRST, null);
            work.get();
            flow.sleep(Duration.ZERO);
            return null;
        }).replay(episode);
        Decision without = failing(flow -> {
            flow.call(WORK, "");
            flow.sleep(Duration.ZERO);
            return null;
        }).replay(episode);

        assertEquals(new Decision.Proceed(List.of(new Action.Complete(3, null)), null), withTheSend);
        assertTrue(assertInstanceOf(Decision.Hold.class, without).reason().contains("has a sent signal and then a timer"));
    }

    @Test
    void aSendThatAnEarlierVersionHasLetAnUpdateRemoveStillReplays() throws InterruptedException {
        history.past.addAll(List.of(new HistoryEvent.EpisodeStarted(0), new HistoryEvent.Started("", null),
                new HistoryEvent.TaskScheduled(0, "flow.work"), new HistoryEvent.SignalSent(1, "first"),
                new HistoryEvent.EpisodeStarted(1), new HistoryEvent.Completed(0, null), new HistoryEvent.TimerCreated(1)));

        Decision decision = failing(flow -> {
            flow.call(WORK, "");
            flow.sleep(Duration.ZERO);
            return null;
        }).replay(new Episode("w", "e", history.past,
                List.of(new HistoryEvent.EpisodeStarted(2), new HistoryEvent.TimerFired(1)), true));

        assertEquals(new Decision.Proceed(List.of(new Action.Complete(2, null)), null), decision);
    }

    /** Running workflows continue as new by these numbers. The release that hid sent signals gave the same. */
    @Test
    void theSizeOfAHistoryCountsEachSentSignalOnceWhetherTheHubShowsItOrNot() throws InterruptedException {
        WorkflowCode code = failing(flow -> {
            List<Integer> sizes = new ArrayList<>(List.of(flow.historySize()));
            for (int round = 0; round < 2; round++) {
                flow.send("other", FIRST, null);
                sizes.add(flow.historySize());
                flow.call(WORK, "");
                sizes.add(flow.historySize());
            }
            return sizes.toString();
        });
        history.proceed(code);
        history.complete(1).proceed(code);
        history.complete(3);
        List<HistoryEvent> hidden = history.past.stream().filter(event -> !(event instanceof HistoryEvent.SignalSent)).toList();

        Decision expected = new Decision.Proceed(List.of(new Action.Complete(4, "\"[2, 3, 6, 7, 10]\"")), null);
        assertEquals(expected, code.replay(history.episode(history.past, true)));
        assertEquals(expected, code.replay(history.episode(hidden, false)));
    }

    private static WorkflowCode sending(Signal<?>... beforeTheWait) {
        return failing(flow -> {
            Pending<String> work = flow.start(WORK, "");
            Stream.of(beforeTheWait).forEach(signal -> flow.send("other", signal, null));
            work.get();
            flow.send("other", SECOND, null);
            return null;
        });
    }

    private void assertHeld(String part, WorkflowCode code) throws InterruptedException {
        String reason = history.hold(code);
        assertTrue(reason.contains(part), reason);
    }
}
