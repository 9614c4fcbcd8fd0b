package io.lazuli.shell.session;

import io.lazuli.api.shell.ShellFrame;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** The frames that wait for one client. It holds the client to both windows, which bounds what the nodes buffer for it. */
final class ClientWindow {

    private final Deque<ShellFrame> waiting = new ArrayDeque<>();
    private int inputCredit;
    private int unacknowledgedOutputs;

    void add(ShellFrame frame) {
        boolean dispensable = frame instanceof ShellFrame.Heartbeat || frame instanceof ShellFrame.Waiting;
        if (!dispensable || waiting.isEmpty()) {
            waiting.add(frame);
        }
    }

    /** Only what the client has been given counts, so one that does not read gets no further. */
    Optional<ShellFrame> take() {
        ShellFrame frame = waiting.poll();
        switch (frame) {
            case ShellFrame.Started() -> inputCredit = ShellFrame.WINDOW_FRAMES;
            case ShellFrame.Ack() -> inputCredit++;
            case ShellFrame.Output output -> unacknowledgedOutputs++;
            case null, default -> { }
        }
        return Optional.ofNullable(frame);
    }

    /** Counts a frame of the client, and returns whether the client may send it. */
    boolean admit(ShellFrame frame) {
        return switch (frame) {
            case ShellFrame.Input input -> --inputCredit >= 0;
            case ShellFrame.Ack() -> --unacknowledgedOutputs >= 0;
            default -> frame instanceof ShellFrame.Resize || frame instanceof ShellFrame.Heartbeat;
        };
    }
}
