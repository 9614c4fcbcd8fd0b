package io.lazuli.database.archive;

import io.lazuli.database.engine.WalSource;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Supervisors;
import io.lazuli.database.model.Topology;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.ServiceContext;
import java.io.IOException;
import java.util.Optional;

/**
 * A replicated position in a primary's WAL, which no failover can undo.
 *
 * @param beforeMillis all that the database had acknowledged by then is before the LSN
 * @param afterMillis no commit before the LSN is later
 * @param skewMillis how far the clock of the server is ahead of the cloud's; 0 if that is within the error of the measurement
 */
record WalWatermark(long lsn, long beforeMillis, long afterMillis, long skewMillis) {

    private static final long MIN_SKEW_MILLIS = 1_000;

    /** Keeps the times of a WAL range monotonic, although a new primary's clock may be a little behind. */
    WalWatermark notBefore(long millis) {
        return new WalWatermark(lsn, Math.max(beforeMillis, millis), Math.max(afterMillis, millis + 1), skewMillis);
    }

    /** It blocks, and fails if the server is not, or no longer, the primary that its supervisor knows. */
    static WalWatermark take(ServiceContext node, Definition database, WalSource source)
            throws IOException, InterruptedException {
        long beforeMillis = node.clock().epochMillis();
        WalSource.End end = source.end();
        long afterMillis = node.clock().epochMillis() + 1;
        Topology topology = node.require(Topology.class);
        long epoch = Optional.ofNullable(topology.routes().get(database.name())).map(Topology.Route::epoch).orElse(0L);
        Blocking.await(topology.awaitReplicated(database.id(), epoch));
        // A primary that is cut off misses its standbys only after some seconds. Its successor may have commits by then.
        if (Blocking.await(node.require(Supervisors.class).primary(database.id())).timeline() != source.primary().timeline()) {
            throw new DatabaseException(Reason.BUSY, "the database has another primary");
        }
        long skewMillis = end.serverMillis() - afterMillis;
        return new WalWatermark(end.lsn(), beforeMillis, afterMillis,
                Math.abs(skewMillis) <= MIN_SKEW_MILLIS + afterMillis - beforeMillis ? 0 : skewMillis);
    }
}
