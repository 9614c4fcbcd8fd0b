package io.lazuli.bench;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Swaps a staged guestbook that has had no request into production, while its list is read at a constant rate. */
final class SwapLoad {

    private static final int REQUESTS_PER_SECOND = 400;
    /** Enough for a stall of a second. Requests that are due later wait in the client, and that time counts. */
    private static final int CONNECTIONS = 400;
    private static final int SECONDS_AROUND_SWAP = 8;
    private static final Duration BEFORE_SWAP = Duration.ofSeconds(2);
    private static final double SECOND_NANOS = 1e9;

    private SwapLoad() {}

    /** The longest time for which a request has waited, in seconds. */
    static double longestWaitSeconds(LaunchedCloud cloud, Duration warmUp)
            throws IOException, InterruptedException, ExecutionException {
        URI list = cloud.gateways("guestbook", "/entries").getFirst();
        cloud.lazuli("deploy", "guestbook");
        ConstantRate.latenciesNanos(list, CONNECTIONS, REQUESTS_PER_SECOND, (int) warmUp.toSeconds());
        cloud.lazuli("deploy", "guestbook", "--staged");
        FutureTask<long[]> load =
                new FutureTask<>(() -> ConstantRate.latenciesNanos(list, CONNECTIONS, REQUESTS_PER_SECOND, SECONDS_AROUND_SWAP));
        Thread.ofPlatform().start(load);
        Thread.sleep(BEFORE_SWAP);
        cloud.lazuli("swap", "guestbook");
        double seconds = Arrays.stream(load.get()).max().orElseThrow() / SECOND_NANOS;
        cloud.lazuli("stop", "guestbook");
        return seconds;
    }
}
