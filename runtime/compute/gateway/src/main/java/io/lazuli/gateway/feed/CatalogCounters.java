package io.lazuli.gateway.feed;

import io.lazuli.kernel.wire.WireException;
import io.lazuli.kernel.wire.WireLimits;
import io.lazuli.service.Samples;
import io.lazuli.spec.web.WebCatalog;
import io.lazuli.spec.web.WebReport;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.serialization.SerializationExtension;

/** Counts the catalogs that a gateway receives. Written by its {@link GatewayFeed}, read by any thread. */
public final class CatalogCounters {

    private final ActorSystem<?> system;
    private final AtomicLong catalogs = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();

    public CatalogCounters(ActorSystem<?> system) {
        this.system = system;
    }

    /** Adds both counters to the node's metrics. */
    public void addTo(Samples samples) {
        samples.counter("lazuli.gateway.catalogs.received", "Catalogs of web roles that the gateway received", catalogs.get());
        samples.counter("lazuli.gateway.catalog.received.bytes", "Serialized size of the received catalogs", bytes.get());
    }

    void count(WebReport report) {
        if (report.catalog().isNewerThan(WebCatalog.UNKNOWN)) {
            bytes.addAndGet(catalogBytes(report));
            catalogs.incrementAndGet();
        }
    }

    private int catalogBytes(WebReport report) {
        try {
            return SerializationExtension.get(system).findSerializerFor(report).toBinary(report.catalog()).length;
        } catch (WireException tooLarge) {
            // In a cloud of one node no limit of messages applies to the catalog.
            return WireLimits.MAX_MESSAGE_BYTES;
        }
    }
}
