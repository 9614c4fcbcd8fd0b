package io.lazuli.support.workflow;

import java.time.Duration;

/** A timer of the code. A hub cannot cancel one, so one that was given up still fires. */
final class Timer extends Operation<Void> {

    Timer(Flow flow, Duration delay) {
        super(flow);
        execution.beginTimer(this, delay);
    }

    @Override
    void receive(HistoryEvent outcome) {
        succeed(() -> null);
    }

    @Override
    public String toString() {
        return "a timer";
    }
}
