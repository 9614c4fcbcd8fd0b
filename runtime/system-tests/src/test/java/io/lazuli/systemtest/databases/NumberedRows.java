package io.lazuli.systemtest.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.testing.Await;
import io.lazuli.testsupport.LongForm;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Inserts numbered rows at a constant rate, through each edge in turn, without waiting for answers. Each edge has a pool of
 * connections. An insert that fails is not repeated.
 */
final class NumberedRows implements AutoCloseable {

    private static final int ROWS_PER_SECOND = LongForm.choose(30, 100);
    private static final int CONNECTIONS_PER_EDGE = LongForm.choose(2, 4);
    private static final Duration POOL_TIMEOUT = Duration.ofSeconds(2);

    /** @param timeline of the server that has acknowledged it. Each promotion takes a greater one */
    private record Commit(String edge, int timeline, long sentNanos, long answeredNanos) {}

    private record Pool(String edge, Semaphore free, Queue<Connection> idle) {}

    private final TrialDatabase database;
    private final List<Pool> pools;
    private final Queue<Commit> commits = new ConcurrentLinkedQueue<>();
    private final Map<String, String> lastFailures = new ConcurrentHashMap<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    private int turn;

    NumberedRows(TrialDatabase database, List<String> edges) {
        this.database = database;
        this.pools = edges.stream()
                .map(edge -> new Pool(edge, new Semaphore(CONNECTIONS_PER_EDGE), new ConcurrentLinkedQueue<>())).toList();
        clock.scheduleAtFixedRate(() -> {
            Pool pool = pools.get(turn++ % pools.size());
            clients.execute(() -> insertWhenFree(pool));
        }, 0, TimeUnit.SECONDS.toNanos(1) / ROWS_PER_SECOND, TimeUnit.NANOSECONDS);
    }

    private void insertWhenFree(Pool pool) {
        try {
            if (pool.free.tryAcquire(POOL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    insert(pool);
                } finally {
                    pool.free.release();
                }
            }
        } catch (SQLException | RuntimeException | InterruptedException e) {
            // The driver reports an interrupted login as a RuntimeException.
            lastFailures.put(pool.edge, e.toString());
        }
    }

    private void insert(Pool pool) throws SQLException {
        Connection idle = pool.idle.poll();
        Connection connection = idle != null ? idle : database.connect(pool.edge);
        try {
            long sentNanos = System.nanoTime();
            commits.add(new Commit(pool.edge, database.insert(connection), sentNanos, System.nanoTime()));
            pool.idle.add(connection);
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** Waits until each edge has committed new rows, and returns the newest timeline. */
    int awaitCommits() {
        awaitCommits(pools.stream().map(Pool::edge).toList(), Duration.ZERO);
        return commits.stream().mapToInt(Commit::timeline).max().orElseThrow();
    }

    /** Waits until each of these edges has committed rows that were sent so long after this call. */
    void awaitCommits(List<String> edges, Duration later) {
        long fromNanos = System.nanoTime() + later.toNanos();
        edges.forEach(edge -> awaitFirst(edge, commit -> commit.sentNanos - fromNanos > 0));
    }

    /** Waits until each of these edges commits on a later timeline, and returns the moment when the last one began to. */
    long awaitPrimaryAfter(int timeline, List<String> edges) {
        return edges.stream().mapToLong(edge -> awaitFirst(edge, commit -> commit.timeline > timeline)).max().orElseThrow();
    }

    private long awaitFirst(String edge, Predicate<Commit> wanted) {
        Predicate<Commit> here = wanted.and(commit -> commit.edge.equals(edge));
        Await.until(() -> "rows are committed through " + edge + ": " + lastFailures + "\n" + database.status(), Await.PATIENCE,
                () -> commits.stream().anyMatch(here));
        return commits.stream().filter(here).mapToLong(Commit::answeredNanos).min().orElseThrow();
    }

    /** The longest time since that moment in which one of these edges has committed nothing. */
    Duration longestGap(long sinceNanos, List<String> edges) {
        long longestNanos = 0;
        for (String edge : edges) {
            long lastNanos = sinceNanos;
            for (long nanos : commits.stream().filter(commit -> commit.edge.equals(edge) && commit.answeredNanos - sinceNanos > 0)
                    .mapToLong(Commit::answeredNanos).sorted().toArray()) {
                longestNanos = Math.max(longestNanos, nanos - lastNanos);
                lastNanos = nanos;
            }
        }
        return Duration.ofNanos(longestNanos);
    }

    /** Also checks that no server has acknowledged a row that was sent after its successor's first acknowledgement. */
    @Override
    public void close() throws SQLException {
        clock.close();
        clients.shutdownNow();
        clients.close();
        for (Pool pool : pools) {
            for (Connection connection : pool.idle) {
                connection.close();
            }
        }
        commits.stream().collect(Collectors.toMap(Commit::timeline, Commit::answeredNanos, Math::min))
                .forEach((timeline, firstNanos) -> assertEquals(List.of(), commits.stream()
                        .filter(commit -> commit.timeline < timeline && commit.sentNanos - firstNanos > 0).toList(),
                        "acknowledged beside the primary of timeline " + timeline));
    }
}
