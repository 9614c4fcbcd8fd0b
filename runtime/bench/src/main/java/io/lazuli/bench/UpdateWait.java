package io.lazuli.bench;

import io.lazuli.bench.role.Greeter;
import io.lazuli.bench.role.Idler;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** The first update of {@code UpdateIT}: eight instances on three new nodes, under web requests and messages. None may fail. */
final class UpdateWait implements WaitTrial {

    private static final String CONF = """
            roles.web { kind = web, class = %s, instances = 5, settings { version = %s, work-millis = 20 } }
            roles.worker { kind = worker, class = %s, instances = 3 }
            """;
    private static final int NODES = 3;
    /** Every other one puts a message. */
    private static final int REQUESTS_PER_SECOND = 400;
    /** Enough for a stall of a second. */
    private static final int CONNECTIONS = 400;
    private static final int WARM_UP_SECONDS = 30;
    private static final int MAX_LOAD_SECONDS = 310;
    private static final Duration BEFORE_UPDATE = Duration.ofSeconds(2);

    private final WaitSide side;

    UpdateWait(WaitSide side) {
        this.side = side;
    }

    @Override
    public List<WaitFigure> round() throws IOException, InterruptedException {
        LaunchedCloud cloud = side.cloud(NODES);
        try {
            cloud.up();
            Workload.QUEUE_PUT.prepare(queue(cloud));
            cloud.lazuli("deploy", version(cloud, "one"), "--name", "shop");
            load(cloud, REQUESTS_PER_SECOND / 2, WARM_UP_SECONDS, () -> false);
            Duration time = update(cloud, version(cloud, "two"));
            requireAnswer(cloud, "two");
            return List.of(WaitFigure.time("an update of 8 instances under load", time));
        } catch (ExecutionException e) {
            throw new IOException("a request has failed", e);
        } finally {
            cloud.end();
        }
    }

    private static Duration update(LaunchedCloud cloud, String jar) throws IOException, InterruptedException, ExecutionException {
        AtomicBoolean done = new AtomicBoolean();
        FutureTask<long[]> load = new FutureTask<>(() -> load(cloud, REQUESTS_PER_SECOND, MAX_LOAD_SECONDS, done::get));
        Thread.ofPlatform().start(load);
        Duration time;
        try {
            Thread.sleep(BEFORE_UPDATE);
            long startNanos = System.nanoTime();
            System.err.print(cloud.lazuli("deploy", jar, "--name", "shop"));
            time = Duration.ofNanos(System.nanoTime() - startNanos);
        } finally {
            done.set(true);
        }
        load.get();
        return time;
    }

    private static long[] load(LaunchedCloud cloud, int perSecond, int seconds, BooleanSupplier done)
            throws InterruptedException, ExecutionException {
        List<URI> endpoints = IntStream.range(0, CONNECTIONS).mapToObj(i -> i % 2 == 0 ? site(cloud) : queue(cloud)).toList();
        return ConstantRate.run(endpoints, perSecond, seconds, done, UpdateWait::exchange);
    }

    /** A POST has no key, so the gateway cannot hide a failure by repeating it. */
    private static void exchange(HttpConnection connection, int number) throws IOException {
        int status = connection.exchange(switch (number % 4) {
            case 0 -> connection.request("GET", "/", "", "");
            case 2 -> connection.request("POST", "/", "", "text");
            default -> connection.request("POST", connection.path() + "/bench/messages" + Workload.SAS, "",
                    "<QueueMessage><MessageText>" + number + "</MessageText></QueueMessage>");
        });
        if (status >= HttpURLConnection.HTTP_MULT_CHOICE) {
            throw new IOException(connection.path() + " answered " + status + ": " + connection.body());
        }
    }

    private static void requireAnswer(LaunchedCloud cloud, String version) throws IOException {
        try (HttpConnection visitor = new HttpConnection(site(cloud))) {
            exchange(visitor, 0);
            if (!visitor.body().equals(version)) {
                throw new IOException("version '" + visitor.body() + "' answers after the update");
            }
        }
    }

    private static URI site(LaunchedCloud cloud) {
        return cloud.gateways("shop", "/").getFirst();
    }

    private static URI queue(LaunchedCloud cloud) {
        return cloud.endpoints(Workload.Service.QUEUE).getLast();
    }

    private String version(LaunchedCloud cloud, String name) throws IOException {
        return RolePackages.extended(cloud.sample("cart"), List.of(Greeter.class, Idler.class),
                sample -> CONF.formatted(Greeter.class.getName(), name, Idler.class.getName()),
                side.directory.resolve(name + ".jar")).toString();
    }
}
