package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.workflow.Failure;
import io.lazuli.api.workflow.WorkflowApi.HistoryEvent;
import io.lazuli.api.workflow.WorkflowDetail.Attempt;
import io.lazuli.api.workflow.WorkflowDetail.Entry;
import io.lazuli.storage.workflow.Events;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One line of a {@link Timeline}: an event, with its outcome and its repetitions. */
final class Line {

    private static final int MAX_PAYLOAD_CHARS = 2_000;
    private static final int MAX_ERROR_CHARS = 300;
    private static final int MAX_ATTEMPTS = 20;

    /** An action and its outcome, which is null until it has come. */
    static final class Try {

        final Line line;
        final HistoryEvent action;
        HistoryEvent outcome;

        private Try(Line line, HistoryEvent action) {
            this.line = line;
            this.action = action;
        }
    }

    final String kind;
    final List<Try> tries = new ArrayList<>();

    Line(String kind, HistoryEvent first) {
        this.kind = kind;
        repeat(first);
    }

    Try repeat(HistoryEvent action) {
        tries.add(new Try(this, action));
        return last();
    }

    Try last() {
        return tries.getLast();
    }

    boolean isOpen() {
        return last().outcome == null;
    }

    /** @param finished whether its workflow has ended */
    Entry entry(boolean finished) {
        HistoryEvent action = last().action;
        HistoryEvent outcome = last().outcome;
        boolean ends = kind.equals("ended");
        Failure failure = isOpen() ? null : outcome.failure();
        String input = ends ? null : action.payload();
        String result = isOpen() || outcome.equals(action) && !ends ? null : outcome.payload();
        String state = isOpen() ? finished ? "dropped" : "open" : failure == null ? "done" : "failed";
        boolean calls = kind.equals("step") || kind.equals("child");
        List<Attempt> attempts = !calls ? List.of()
                : tries.stream().skip(Math.max(0, tries.size() - MAX_ATTEMPTS)).map(Line::attempt).toList();
        Failure shortFailure = failure == null ? null
                : new Failure(failure.type(), cut(failure.message()), cut(failure.stackTrace()), failure.permanent(), null);
        return new Entry(kind, state, ends ? action.status() : action.name(), tries.getFirst().action.timeMillis(),
                isOpen() ? null : outcome.timeMillis(), action.fireAtMillis(), action.workflowId(), cut(input), cut(result),
                shortFailure, !Objects.equals(input, cut(input)) || !Objects.equals(result, cut(result))
                        || !Objects.equals(failure, shortFailure), calls ? tries.size() : 0, attempts, action.entityIds());
    }

    /** In one short line. */
    static String error(Failure failure) {
        return Events.shortened(Stream.of(failure.type(), failure.message()).filter(part -> !part.isEmpty())
                .collect(Collectors.joining(": ")), MAX_ERROR_CHARS);
    }

    private static Attempt attempt(Try one) {
        HistoryEvent outcome = one.outcome;
        return new Attempt(one.action.step(), one.action.timeMillis(), outcome == null ? null : outcome.timeMillis(),
                outcome == null || outcome.failure() == null ? null : error(outcome.failure()));
    }

    /** Null for null. */
    static String cut(String text) {
        return text == null ? null : Events.shortened(text, MAX_PAYLOAD_CHARS);
    }
}
