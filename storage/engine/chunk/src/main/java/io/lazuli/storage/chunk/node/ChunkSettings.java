package io.lazuli.storage.chunk.node;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.net.tls.NodeTls;
import io.lazuli.storage.chunk.PooledBuffers;
import io.lazuli.storage.chunk.local.LocalSettings;
import io.lazuli.storage.chunk.replication.ReplicationSettings;
import io.lazuli.storage.chunk.transport.TransportSettings;
import io.lazuli.storage.model.ChunkRun;
import java.util.Optional;

/**
 * What can be configured of the chunk store ({@code lazuli.chunk} in {@code reference.conf}, where each key is explained).
 *
 * @param maxBufferedBytes of direct memory for transfers, at least that of 4 chunks
 */
public record ChunkSettings(
        long maxBufferedBytes, int maxWaitingForBuffers, long bufferTimeoutMillis, LocalSettings local,
        TransportSettings transport, ReplicationSettings replication) {

    /** @throws io.lazuli.kernel.SettingsException if a value is missing or wrong */
    public static ChunkSettings of(Config config) {
        return of(config, Optional.empty());
    }

    /** @param tls between the nodes; empty for plain TCP */
    public static ChunkSettings of(Config config, Optional<NodeTls> tls) {
        SettingsReader reader = new SettingsReader(config).under("lazuli.chunk");
        return new ChunkSettings(
                reader.bytesIn("max-buffered-bytes", 4L * ChunkRun.CHUNK_BYTES, 1L << 40),
                reader.intIn("max-waiting-for-buffers", 1, 1_000_000),
                reader.millisIn("buffer-timeout", 10, 600_000),
                LocalSettings.of(reader.under("local"), new SettingsReader(config).bytesIn("lazuli.store.reserve", 0, 1L << 50)),
                TransportSettings.of(reader.under("transport"), tls),
                ReplicationSettings.of(reader.under("replication")));
    }

    /** Memory for transfers as configured. */
    public PooledBuffers buffers() {
        return new PooledBuffers(maxBufferedBytes, maxWaitingForBuffers, bufferTimeoutMillis);
    }
}
