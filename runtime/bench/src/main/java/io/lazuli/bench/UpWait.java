package io.lazuli.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The time of {@code lazuli up} for new clouds, with the archives for fast starts. */
record UpWait(WaitSide side) implements WaitTrial {

    @Override
    public List<WaitFigure> round() throws IOException, InterruptedException {
        return List.of(WaitFigure.time("`up` of one node", time(side.cloud(1))),
                WaitFigure.time("`up` of three nodes", time(side.cloud(3))));
    }

    /** Starts the cloud, checks that it takes a write, and removes it. */
    static Duration time(LaunchedCloud cloud) throws IOException, InterruptedException {
        Duration time = cloud.up();
        cloud.lazuli("queue", "create", "served");
        cloud.remove();
        return time;
    }
}
