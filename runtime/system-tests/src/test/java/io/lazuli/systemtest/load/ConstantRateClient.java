package io.lazuli.systemtest.load;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Sends requests at a constant rate, whether answers come or not, as many independent clients together do. So what is
 * refused while nobody serves is seen in full, which a client that waits for its answers hides. Nothing is sent twice
 * unless that is asked for. One thread, so that it costs the nodes on the same machine little.
 */
public final class ConstantRateClient implements AutoCloseable {

    private static final int MAX_OUTSTANDING = 8_000;
    private static final long TIMEOUT_MILLIS = 30_000;
    /** Beyond the time-out of the last request. */
    private static final long SLACK_MILLIS = 30_000;
    private static final long SUCCESS_TIMEOUT_MILLIS = 120_000;
    private static final long TICK_MILLIS = 1;
    /** A killed process closes its sockets one by one: a connection made at once could still reach it. */
    private static final long RECONNECT_MILLIS = 100;

    /**
     * @param url with its signature
     * @param then is told the answer on the client's thread
     */
    public record Call(HttpMethod method, String url, Map<String, String> headers, String body, Consumer<Answer> then) {

        public static Call post(String url, Map<String, String> headers, String body) {
            return new Call(HttpMethod.POST, url, headers, body, answer -> {});
        }
    }

    /**
     * @param sentNanos of {@link System#nanoTime()}
     * @param refusal null if the request succeeded
     * @param body empty unless the request succeeded
     */
    public record Answer(long sentNanos, String refusal, String body) {

        public boolean succeeded() {
            return refusal == null;
        }
    }

    /**
     * One operation at one node.
     *
     * @param service that it belongs to
     * @param calls gives the request of a number, counted from 0 over all operations; null if there is nothing to do this time
     */
    public record Operation(String service, String name, IntFunction<Call> calls) {}

    private record Kind(Operation operation, ServiceGap gap) {}

    /**
     * One request.
     *
     * @param dueNanos when it was due, of {@link System#nanoTime()}
     * @param latencyMillis from then until its answer, whatever that was
     * @param refusal status and error code, or what happened instead of an answer; null if it succeeded. What was refused
     *     may have been done all the same
     */
    public record Request(int number, Operation operation, long dueNanos, int latencyMillis, String refusal) {

        public long answeredNanos() {
            return dueNanos + latencyMillis * 1_000_000L;
        }
    }

    /** @param requests in the order of their answers */
    public record Report(List<Request> requests) {

        /** Numbers of the requests that succeeded. */
        public BitSet acknowledged() {
            BitSet acknowledged = new BitSet();
            requests.stream().filter(request -> request.refusal() == null).forEach(request -> acknowledged.set(request.number()));
            return acknowledged;
        }

        /** Of the requests that were due in this time and succeeded; 0 if there are none. */
        public int medianLatencyMillis(long fromNanos, long toNanos) {
            int[] sorted = requests.stream()
                    .filter(request -> request.refusal() == null)
                    .filter(request -> request.dueNanos() >= fromNanos && request.dueNanos() < toNanos)
                    .mapToInt(Request::latencyMillis).sorted().toArray();
            return sorted.length == 0 ? 0 : sorted[sorted.length / 2];
        }

        /**
         * The longest time between {@code fromNanos} and {@code toNanos}, of {@link System#nanoTime()}, in which some
         * operation of the service did not succeed.
         */
        public double longestGapSeconds(String service, long fromNanos, long toNanos) {
            Map<Operation, Long> lastNanos = new HashMap<>();
            long longestNanos = 0;
            for (Request request : requests) {
                if (request.operation().service().equals(service)) {
                    long last = lastNanos.computeIfAbsent(request.operation(), first -> fromNanos);
                    long answered = Math.min(request.answeredNanos(), toNanos);
                    if (request.refusal() == null && answered > last) {
                        longestNanos = Math.max(longestNanos, answered - last);
                        lastNanos.put(request.operation(), answered);
                    }
                }
            }
            return lastNanos.values().stream().mapToLong(last -> toNanos - last).reduce(longestNanos, Math::max) / 1e9;
        }

        /** How many did not succeed, by reason. */
        public Map<String, Integer> refused() {
            Map<String, Integer> refused = new TreeMap<>();
            requests.stream().filter(request -> request.refusal() != null)
                    .forEach(request -> refused.merge(request.refusal(), 1, Integer::sum));
            return refused;
        }

        @Override
        public String toString() {
            int[] latenciesMillis = requests.stream().mapToInt(Request::latencyMillis).sorted().toArray();
            int last = latenciesMillis.length - 1;
            return String.format(Locale.ROOT,
                    "%d requests, %d refused %s, answered after %d ms (half), %d ms (99 %%), %d ms (all)",
                    last + 1, last + 1 - acknowledged().cardinality(), refused(),
                    latenciesMillis[last / 2], latenciesMillis[(int) (last * 0.99)], latenciesMillis[last]);
        }
    }

    private final int requestsPerSecond;
    private final boolean repeatsOnce;
    private final List<Kind> kinds;
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final HttpClient http = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(MAX_OUTSTANDING));
    private final HttpClient newConnections = vertx.createHttpClient(
            new HttpClientOptions().setKeepAlive(false), new PoolOptions().setHttp1MaxSize(MAX_OUTSTANDING));
    private final Map<String, Integer> repeated = new ConcurrentSkipListMap<>();
    private final CompletableFuture<Report> report = new CompletableFuture<>();
    private final long startNanos = System.nanoTime();
    /** This and what follows belongs to the client's thread. */
    private final List<Request> requests = new ArrayList<>();
    private int sent;
    private int outstanding;
    private boolean ended;

    /**
     * Begins at once.
     *
     * @param operations take turns
     */
    public ConstantRateClient(int requestsPerSecond, List<Operation> operations) {
        this(requestsPerSecond, operations, false);
    }

    /** @param repeatsOnce whether a request without an answer is sent once more, on a new connection */
    public ConstantRateClient(int requestsPerSecond, List<Operation> operations, boolean repeatsOnce) {
        this.repeatsOnce = repeatsOnce;
        this.requestsPerSecond = requestsPerSecond;
        this.kinds = operations.stream().map(operation -> new Kind(operation, new ServiceGap())).toList();
        vertx.setPeriodic(TICK_MILLIS, this::sendWhatIsDue);
    }

    /** Returns when so many more requests of each operation have succeeded. */
    public void awaitSuccesses(int count) throws InterruptedException {
        long[] goals = kinds.stream().mapToLong(kind -> kind.gap.successes() + count).toArray();
        for (int i = 0; i < goals.length; i++) {
            kinds.get(i).gap.awaitTotal(goals[i], SUCCESS_TIMEOUT_MILLIS);
        }
    }

    /** How many requests were sent twice, by method and reason. */
    public Map<String, Integer> repeated() {
        return repeated;
    }

    public void forgetGaps() {
        kinds.forEach(kind -> kind.gap.restart());
    }

    /** The longest time since {@link #forgetGaps} in which some operation did not succeed. */
    public double longestGapSeconds() {
        return kinds.stream().mapToDouble(kind -> kind.gap.longestSeconds()).max().orElseThrow();
    }

    /** Sends no more, and returns when each request has its answer or has been given up. */
    public Report finish() throws InterruptedException {
        vertx.runOnContext(none -> {
            ended = true;
            reportAtEnd();
        });
        try {
            return report.get(TIMEOUT_MILLIS + SLACK_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new AssertionError("the requests did not end", e);
        }
    }

    @Override
    public void close() {
        vertx.close();
    }

    private Kind kind(int number) {
        return kinds.get(number % kinds.size());
    }

    private long dueNanos(int number) {
        return startNanos + number * 1_000_000_000L / requestsPerSecond;
    }

    private void sendWhatIsDue(long timer) {
        while (!ended && System.nanoTime() - dueNanos(sent) >= 0) {
            int number = sent++;
            Call call = kind(number).operation.calls().apply(number);
            if (call == null) {
                continue;
            }
            long sentNanos = System.nanoTime();
            if (outstanding == MAX_OUTSTANDING) {
                settle(number, call, new Answer(sentNanos, "not sent", ""));
                continue;
            }
            outstanding++;
            send(call, sentNanos).onComplete(answer -> {
                outstanding--;
                settle(number, call, answer.succeeded() ? answer.result() : new Answer(sentNanos, refusal(answer.cause()), ""));
                reportAtEnd();
            });
        }
    }

    private Future<Answer> send(Call call, long sentNanos) {
        Future<Answer> first = send(http, call, sentNanos);
        return !repeatsOnce ? first : first.recover(failure -> {
            repeated.merge(call.method() + " " + refusal(failure), 1, Integer::sum);
            return vertx.timer(RECONNECT_MILLIS).compose(due -> send(newConnections, call, sentNanos));
        });
    }

    private static Future<Answer> send(HttpClient http, Call call, long sentNanos) {
        RequestOptions options =
                new RequestOptions().setMethod(call.method()).setAbsoluteURI(call.url()).setTimeout(TIMEOUT_MILLIS);
        call.headers().forEach(options::putHeader);
        return http.request(options).compose(request -> request.send(Buffer.buffer(call.body()))).compose(response -> {
            String refusal = refusal(response);
            return response.body().map(body -> new Answer(sentNanos, refusal, refusal == null ? body.toString() : ""));
        });
    }

    private static String refusal(HttpClientResponse response) {
        boolean success = response.statusCode() >= 200 && response.statusCode() < 300;
        return success ? null : response.statusCode() + " " + response.getHeader("x-ms-error-code");
    }

    private static String refusal(Throwable failure) {
        return failure instanceof TimeoutException ? "no answer" : "no connection";
    }

    private void settle(int number, Call call, Answer answer) {
        Kind kind = kind(number);
        int latencyMillis = (int) ((System.nanoTime() - dueNanos(number)) / 1_000_000);
        requests.add(new Request(number, kind.operation, dueNanos(number), latencyMillis, answer.refusal()));
        if (answer.succeeded()) {
            kind.gap.success();
        }
        call.then().accept(answer);
    }

    private void reportAtEnd() {
        if (ended && outstanding == 0) {
            report.complete(new Report(List.copyOf(requests)));
        }
    }
}
