package io.lazuli.systemtest.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.host.HostSettings.QueueSettings;
import io.lazuli.host.queue.QueueClient;
import io.lazuli.role.RoleQueue;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.systemtest.load.ConstantRateClient;
import io.lazuli.systemtest.load.ConstantRateClient.Call;
import io.lazuli.systemtest.load.ConstantRateClient.Operation;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.process.Clouds;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** One load on a {@link BurstRole}. Times are those of {@link System#nanoTime()}, which all processes on Linux share. */
sealed interface Burst extends AutoCloseable {
    String DEPLOYMENT = "burst";
    String WORKER = "worker";
    String WEB = "web";

    String role();

    /** Names the load in a table. */
    String title();

    /** So many instances does the load ask for. */
    int fullCount();

    /** Begins to send to these nodes, and returns the time. */
    long begin(Cloud cloud, List<String> nodes);

    /** Returns the time of the first handler or answer. */
    long awaitFirst();

    /** Returns when all work is done, and fails if any is lost. */
    void awaitEnd(CountWatch counts) throws InterruptedException;

    @Override
    void close();

    /** Messages as fast as the cloud takes them. Like an SDK, the senders repeat a put that gets no answer. */
    final class Messages implements Burst {
        private static final int SENDERS = 32;

        private final int count;
        private final int fullCount;
        private final Path handled;
        private final ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor();
        private RoleQueue queue;
        private CompletableFuture<Void> sent;

        /** @param directory where the role takes its notes */
        Messages(int count, int fullCount, Path directory) throws IOException {
            this.count = count;
            this.fullCount = fullCount;
            this.handled = Files.writeString(directory.resolve(BurstRole.HANDLED), "");
        }

        @Override
        public String role() {
            return WORKER;
        }

        @Override
        public String title() {
            return count == 1 ? "one message" : count + " messages";
        }

        @Override
        public int fullCount() {
            return fullCount;
        }

        @Override
        public long begin(Cloud cloud, List<String> nodes) {
            List<URI> endpoints =
                    nodes.stream().map(node -> URI.create(cloud.queueEndpoint(node) + "/" + Cloud.ACCOUNT)).toList();
            queue = new QueueClient(new StorageAccess("", endpoints, Cloud.ACCOUNT, Cloud.ACCOUNT_KEY),
                    new QueueSettings(120_000, 50, 1_000, 60_000)).queue(WORKER, new CompletableFuture<>());
            assertEquals(0, queue.approximateMessageCount());
            AtomicInteger next = new AtomicInteger();
            long beganNanos = System.nanoTime();
            sent = CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.runAsync(() -> {
                for (int number = next.getAndIncrement(); number < count; number = next.getAndIncrement()) {
                    queue.put(Integer.toString(number));
                }
            }, senders)).limit(SENDERS).toArray(CompletableFuture<?>[]::new));
            return beganNanos;
        }

        @Override
        public long awaitFirst() {
            Await.until("a message is handled", () -> !notes().isEmpty());
            return notes().stream().mapToLong(note -> Long.parseLong(note[1])).min().orElseThrow();
        }

        @Override
        public void awaitEnd(CountWatch counts) {
            sent.join();
            Await.until(() -> "the queue is empty: " + counts, Await.PATIENCE, () -> queue.approximateMessageCount() == 0);
            List<String[]> notes = notes();
            BitSet lost = new BitSet();
            lost.set(0, count);
            notes.forEach(note -> lost.clear(Integer.parseInt(note[0])));
            assertEquals(new BitSet(), lost, "put and never handled");
            System.out.printf("%s: %d handlers have ended%n", title(), notes.size());
        }

        /** Without a line that is just being written. */
        private List<String[]> notes() {
            try {
                String text = Files.readString(handled);
                return text.substring(0, text.lastIndexOf('\n') + 1).lines().map(line -> line.split(" ")).toList();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() {
            senders.shutdownNow();
        }
    }

    /** POSTs at a constant rate, which the client never repeats. The first is answered at once, and so tells the time to wake. */
    final class Requests implements Burst {
        private final int perSecond;
        private final int seconds;
        private final int workMillis;
        private final int fullCount;
        private final boolean repeatable;
        private final AtomicLong firstNanos = new AtomicLong(Long.MAX_VALUE);
        private final AtomicInteger ended = new AtomicInteger();
        private ConstantRateClient client;

        /**
         * @param seconds the load goes on after them until the full count is Ready; 0 for a single request
         * @param repeatable whether they have a key, so that the gateway repeats those whose instance dies
         */
        Requests(int perSecond, int seconds, int workMillis, int fullCount, boolean repeatable) {
            this.perSecond = perSecond;
            this.seconds = seconds;
            this.workMillis = workMillis;
            this.fullCount = fullCount;
            this.repeatable = repeatable;
        }

        static Requests one() {
            return new Requests(1, 0, 0, 1, false);
        }

        @Override
        public String role() {
            return WEB;
        }

        @Override
        public String title() {
            return seconds == 0 ? "one request" : perSecond + " requests/s";
        }

        @Override
        public int fullCount() {
            return fullCount;
        }

        @Override
        public long begin(Cloud cloud, List<String> nodes) {
            CompletableFuture<Long> beganNanos = new CompletableFuture<>();
            // All nodes share the port of the first, also one that is to be killed.
            Stream<String> gateways = nodes.stream().filter(node -> !node.equals(Clouds.OLDEST)).map(cloud::gatewayEndpoint);
            client = new ConstantRateClient(perSecond, gateways
                    .map(gateway -> new Operation(WEB, gateway, number -> {
                        beganNanos.complete(System.nanoTime());
                        return seconds == 0 && number > 0 ? null : call(gateway, number);
                    })).toList());
            return beganNanos.join();
        }

        private Call call(String gateway, int number) {
            return new Call(HttpMethod.POST, gateway + "/?" + (number == 0 ? 0 : workMillis),
                    Map.of("Host", DEPLOYMENT + ".localhost", repeatable ? "Idempotency-Key" : "X-Number", "n" + number), "",
                    answer -> {
                        firstNanos.accumulateAndGet(System.nanoTime(), Math::min);
                        ended.incrementAndGet();
                    });
        }

        @Override
        public long awaitFirst() {
            Await.until("a request is answered", () -> ended.get() > 0);
            return firstNanos.get();
        }

        @Override
        public void awaitEnd(CountWatch counts) throws InterruptedException {
            counts.await("the full count is Ready", count -> count.ready() >= fullCount);
            Await.until("the load has lasted", () -> ended.get() >= perSecond * seconds);
            ConstantRateClient.Report report = client.finish();
            System.out.println(title() + ": " + report);
            assertEquals(Map.of(), report.refused());
        }

        @Override
        public void close() {
            if (client != null) {
                client.close();
            }
        }
    }
}
