package io.lazuli.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The time of short commands, each from the start of the launcher to its end. The cloud has one node and an idle deployment. */
final class StatusWait implements WaitTrial {

    private static final int ROUNDS_PER_ASKED = 5;

    private final LaunchedCloud cloud;

    StatusWait(WaitSide side) {
        this.cloud = side.cloud(1);
    }

    @Override
    public void prepare() throws IOException, InterruptedException {
        cloud.up();
        cloud.lazuli("deploy", "cart");
        cloud.lazuli("queue", "create", "orders");
        round();
    }

    @Override
    public int rounds(int asked) {
        return asked * ROUNDS_PER_ASKED;
    }

    @Override
    public List<WaitFigure> round() throws IOException, InterruptedException {
        return List.of(time("status", "node-1"), time("ps", "Ready"), time("queue list", "orders"));
    }

    private WaitFigure time(String command, String expected) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        String output = cloud.lazuli(command.split(" "));
        Duration time = Duration.ofNanos(System.nanoTime() - startNanos);
        if (!output.contains(expected) || output.contains("unreachable") || output.contains("not shown")) {
            throw new IOException("'" + command + "' has printed:\n" + output);
        }
        return WaitFigure.time("`" + command + "`", time);
    }
}
