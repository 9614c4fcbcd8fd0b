package io.lazuli.bench;

import io.lazuli.bench.role.Discarder;
import io.lazuli.bench.role.Greeter;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Swaps a staged version that has had no request into production, while requests come at a constant rate. */
final class SwapLoad {

    private static final String CONF = """
            roles.web { kind = web, class = %s, instances = 5, settings.version = %s }
            roles.worker { kind = queue, class = %s, queue = swapped, instances = 3 }
            """;
    private static final int REQUESTS_PER_SECOND = 400;
    /** Enough for a stall of a second. Requests that are due later wait in the client, and that time counts. */
    private static final int CONNECTIONS = 400;
    private static final int SECONDS_AROUND_SWAP = 10;
    private static final Duration BEFORE_SWAP = Duration.ofSeconds(3);
    private static final Duration POLL_PAUSE = Duration.ofMillis(10);
    private static final double SECOND_NANOS = 1e9;

    private final LaunchedCloud cloud;
    private final Path directory;
    private final URI site;

    SwapLoad(LaunchedCloud cloud, Path directory) {
        this.cloud = cloud;
        this.directory = directory;
        this.site = cloud.gateways("site", "/").getFirst();
    }

    void measure(Duration warmUp, SpeedTable table) throws IOException, InterruptedException, ExecutionException {
        cloud.lazuli("deploy", version("old"), "--name", "site");
        ConstantRate.latenciesNanos(site, CONNECTIONS, REQUESTS_PER_SECOND, (int) warmUp.toSeconds());
        cloud.lazuli("deploy", version("new"), "--name", "site", "--staged");
        FutureTask<long[]> load =
                new FutureTask<>(() -> ConstantRate.latenciesNanos(site, CONNECTIONS, REQUESTS_PER_SECOND, SECONDS_AROUND_SWAP));
        Thread.ofPlatform().start(load);
        Thread.sleep(BEFORE_SWAP);
        table.seconds("`swap` at 400 requests/s: first answer of the new version", cloud.nodes(), swapNanos(load) / SECOND_NANOS);
        long[] sorted = load.get();
        table.seconds("`swap` at 400 requests/s: longest wait", cloud.nodes(), sorted[sorted.length - 1] / SECOND_NANOS);
        cloud.lazuli("rm", "site");
    }

    /** From the request to the management API, since the start of the command line is measured with {@code up}. */
    private long swapNanos(FutureTask<?> load) throws IOException, InterruptedException {
        try (HttpConnection admin = new HttpConnection(cloud.admin()); HttpConnection visitor = new HttpConnection(site)) {
            long startNanos = System.nanoTime();
            String path = cloud.admin().getPath() + "/deployments/site/swap";
            if (admin.exchange(admin.request("POST", path, "Content-Type: application/json\r\n", "{}"))
                    >= HttpURLConnection.HTTP_MULT_CHOICE) {
                throw new IOException("the swap was refused: " + admin.body());
            }
            for (; !load.isDone(); Thread.sleep(POLL_PAUSE)) {
                visitor.exchange(visitor.request("GET", site.getPath(), "", ""));
                if (visitor.body().equals("new")) {
                    return System.nanoTime() - startNanos;
                }
            }
            throw new IOException("the new version has not answered while the load lasted");
        }
    }

    private String version(String name) throws IOException {
        return RolePackages.extended(cloud.sample("cart"), List.of(Greeter.class, Discarder.class),
                sample -> CONF.formatted(Greeter.class.getName(), name, Discarder.class.getName()),
                directory.resolve(name + ".jar")).toString();
    }
}
