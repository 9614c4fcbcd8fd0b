package io.lazuli.gateway.tcp;

import io.lazuli.service.Samples;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** What one gateway has counted for one port. Thread-safe. */
public final class PortCounters {

    /**
     * Names a port.
     *
     * @param port its number, or {@code url} for the calls that the role makes by {@code context.url}
     */
    public record Key(String deployment, String role, String port, boolean isPublic) {}

    private final AtomicLong accepted = new AtomicLong();
    private final AtomicLong receivedBytes = new AtomicLong();
    private final AtomicLong sentBytes = new AtomicLong();
    private final Map<PortRefusal, Long> refusals = new ConcurrentHashMap<>();

    void accepted() {
        accepted.incrementAndGet();
    }

    public void refused(PortRefusal reason) {
        refusals.merge(reason, 1L, Long::sum);
    }

    public void passed(long bytesIn, long bytesOut) {
        receivedBytes.addAndGet(bytesIn);
        sentBytes.addAndGet(bytesOut);
    }

    void addTo(Samples samples, Key key, int open) {
        String[] labels = {
            "deployment", key.deployment(), "role", key.role(), "port", key.port(), "kind", key.isPublic() ? "public" : "private"
        };
        samples.gauge("lazuli.port.open.connections", "Connections that are open or wait for an instance", open, labels);
        samples.counter("lazuli.port.connections", "Connections that were within the limits", accepted.get(), labels);
        samples.counter("lazuli.port.received.bytes", "Bytes from the clients of a TCP port", receivedBytes.get(), labels);
        samples.counter("lazuli.port.sent.bytes", "Bytes to the clients of a TCP port", sentBytes.get(), labels);
        for (PortRefusal reason : PortRefusal.values()) {
            samples.counter("lazuli.port.refusals", "Connections that were refused", refusals.getOrDefault(reason, 0L),
                    Stream.concat(Stream.of(labels), Stream.of("reason", reason.name().toLowerCase(Locale.ROOT)))
                            .toArray(String[]::new));
        }
    }
}
