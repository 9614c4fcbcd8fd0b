package io.lazuli.monitor.charts;

import io.lazuli.monitor.load.RequestTally;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The series of one subject in one minute or hour, by their names. It is one row of the store. */
record Period(long startMillis, Map<String, Figures> series) {

    /** Series that do not fit are left out, the last by name first. The total comes first, and always fits. */
    static final int MAX_BYTES = 2_048;

    private static final byte FORMAT = 1;

    Period {
        series = Collections.unmodifiableMap(new TreeMap<>(series));
    }

    Period merge(Map<String, Figures> more) {
        Map<String, Figures> merged = new HashMap<>(series);
        more.forEach((name, figures) -> merged.merge(name, figures, Figures::merge));
        return new Period(startMillis, merged);
    }

    /** Numbers take seven bits to a byte. Of a histogram only the buckets with requests are written, after a mask of them. */
    byte[] encode() {
        ByteArrayOutputStream row = new ByteArrayOutputStream();
        row.writeBytes(ByteBuffer.allocate(1 + Long.BYTES).put(FORMAT).putLong(startMillis).array());
        for (Map.Entry<String, Figures> entry : series.entrySet()) {
            byte[] bytes = encode(entry.getKey(), entry.getValue());
            if (row.size() + bytes.length > MAX_BYTES) {
                break;
            }
            row.writeBytes(bytes);
        }
        return row.toByteArray();
    }

    private static byte[] encode(String name, Figures figures) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        write(out, text.length);
        out.writeBytes(text);
        write(out, figures.observedMillis());
        write(out, figures.requests().errors());
        List<Long> buckets = figures.requests().buckets();
        write(out, IntStream.range(0, buckets.size()).filter(i -> buckets.get(i) != 0).mapToLong(i -> 1L << i).sum());
        buckets.stream().filter(count -> count != 0).forEach(count -> write(out, count));
        for (Gauge gauge : List.of(figures.instances(), figures.cpuMillicores(), figures.memoryKib(), figures.queueLength())) {
            write(out, gauge.samples());
            if (gauge.isKnown()) {
                write(out, gauge.sum());
                write(out, gauge.peak());
            }
        }
        return out.toByteArray();
    }

    /** Empty for a row in the format of a later version. */
    static Optional<Period> decode(byte[] row) {
        ByteBuffer in = ByteBuffer.wrap(row);
        if (in.get() != FORMAT) {
            return Optional.empty();
        }
        long startMillis = in.getLong();
        Map<String, Figures> series = new HashMap<>();
        while (in.hasRemaining()) {
            byte[] name = new byte[(int) read(in)];
            in.get(name);
            series.put(new String(name, StandardCharsets.UTF_8),
                    new Figures(read(in), readTally(in), readGauge(in), readGauge(in), readGauge(in), readGauge(in)));
        }
        return Optional.of(new Period(startMillis, series));
    }

    private static RequestTally readTally(ByteBuffer in) {
        long errors = read(in);
        long mask = read(in);
        List<Long> buckets = new ArrayList<>();
        for (int i = 0; i < RequestTally.BUCKETS; i++) {
            buckets.add((mask & (1L << i)) == 0 ? 0 : read(in));
        }
        return new RequestTally(errors, buckets);
    }

    private static Gauge readGauge(ByteBuffer in) {
        long samples = read(in);
        return samples == 0 ? Gauge.UNKNOWN : new Gauge(samples, read(in), read(in));
    }

    private static void write(ByteArrayOutputStream out, long number) {
        long rest = number;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            out.write((int) (rest & 0x7f) | 0x80);
        }
        out.write((int) rest);
    }

    private static long read(ByteBuffer in) {
        long number = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            number |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }
}
