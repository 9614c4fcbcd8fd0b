package io.lazuli.bench;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** Commands to the sample {@code cart}. A writer adds an item and removes it again, so no cart gets full. */
enum CartLoad implements ClosedLoop.Requests {

    READS("reads, 1,000 keys", false, 1_000),
    WRITES("writes, 1,000 keys", true, 1_000),
    WRITES_TO_ONE("writes, one key", true, 1);

    private static final String JSON = "Content-Type: application/json\r\n";
    private static final String LINE = "\",\"item\":\"book\",\"count\":1}";
    private static final double SECOND_NANOS = 1e9;
    private static final double MILLI_NANOS = 1e6;

    final String title;
    private final boolean writes;
    private final int keys;

    CartLoad(String title, boolean writes, int keys) {
        this.title = title;
        this.writes = writes;
        this.keys = keys;
    }

    @Override
    public byte[] next(HttpConnection connection, String path) {
        return connection.request("POST", anyKey(path), JSON, "{\"type\":\"Get\"}");
    }

    @Override
    public ClosedLoop.Requests ofOneClient() {
        return !writes ? this : new ClosedLoop.Requests() {
            private String filled;

            @Override
            public byte[] next(HttpConnection connection, String path) {
                boolean adds = filled == null;
                String key = adds ? anyKey(path) : filled;
                filled = adds ? key : null;
                return connection.request("POST", key, JSON, "{\"type\":\"" + (adds ? "Add" : "Remove") + LINE);
            }

            @Override
            public boolean isHalfDone() {
                return filled != null;
            }
        };
    }

    /** Has the role {@code Asker} at this address make the load. */
    ClosedLoop.Result fromRole(URI asker, int asks, Duration time) throws IOException {
        try (HttpConnection connection = new HttpConnection(asker)) {
            String path = "/" + writes + "/" + keys + "/" + asks + "/" + time.toMillis();
            long startNanos = System.nanoTime();
            if (connection.exchange(connection.request("GET", path, "", "")) != HttpURLConnection.HTTP_OK) {
                throw new IOException("the role that asks has failed: " + connection.body());
            }
            long[] told = Stream.of(connection.body().split(" ", -1)).mapToLong(Long::parseLong).toArray();
            return new ClosedLoop.Result(told[0], told[0] * SECOND_NANOS / (System.nanoTime() - startNanos),
                    told[2] / MILLI_NANOS, told[3] / MILLI_NANOS, told[1], 0);
        }
    }

    private String anyKey(String path) {
        return path + "/key-" + ThreadLocalRandom.current().nextInt(keys);
    }
}
