package io.lazuli.support.workflow;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Tells whether a hub takes the signals that a continuation carries over. If not, it would fail the workflow and lose them. */
final class CarryOver {

    private static final int MAX_SIGNALS = 10_000;
    /** As in a hub. The next two are a little more than it counts for an action and a signal, beside their payloads. */
    private static final int MAX_ANSWER_BYTES = 5 << 20;
    private static final int ACTION_BYTES = 2_400;
    private static final int SIGNAL_BYTES = 200;

    private CarryOver() {}

    /** The reason for a hold. Empty if all fits, or if no signal is carried over. */
    static Optional<String> excess(String workflowId, Decision.Proceed last) {
        if (!(last.actions().getLast() instanceof Action.ContinueAsNew next) || next.carriedOver().isEmpty()) {
            return Optional.empty();
        }
        long eachBytes = SIGNAL_BYTES + bytesOf(workflowId);
        long bytes = bytesOf(last.customStatus())
                + last.actions().stream().mapToLong(action -> ACTION_BYTES + storedBytesOf(action)).sum()
                + next.carriedOver().stream().mapToLong(one -> eachBytes + bytesOf(one.name()) + bytesOf(one.payload())).sum();
        return next.carriedOver().size() <= MAX_SIGNALS && bytes <= MAX_ANSWER_BYTES ? Optional.empty()
                : Optional.of("it cannot continue as new with " + next.carriedOver().size()
                + " signals that it has not taken, in "
                        + bytes + " bytes; at most " + MAX_SIGNALS + " in " + MAX_ANSWER_BYTES
                        + " bytes go along, so the code has to take them first");
    }

    /** A hub counts some payloads twice. */
    private static long storedBytesOf(Action action) {
        return switch (action) {
            case Action.ScheduleTask task -> bytesOf(task.input());
            case Action.StartChild child -> 2 * bytesOf(child.input());
            case Action.SendSignal signal -> 2 * bytesOf(signal.payload());
            case Action.ContinueAsNew next -> 2 * bytesOf(next.input());
            default -> 0;
        };
    }

    private static long bytesOf(String text) {
        return text == null ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
    }
}
