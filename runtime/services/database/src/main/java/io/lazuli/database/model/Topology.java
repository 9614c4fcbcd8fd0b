package io.lazuli.database.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Where the databases serve now, as the agents tell each node. It needs neither the store nor a supervisor. Any thread. */
public interface Topology {

    /**
     * @param primary empty while none admits clients. Sessions of another id or epoch, or without a primary, must be closed
     * @param draining a switchover has begun: new connections wait, and sessions should end between two transactions
     * @param standbys those that follow this epoch's primary
     * @param scratch whether the owner's logins lead here whatever database they name
     */
    record Route(String id, long epoch, Optional<ServerAddress> primary, boolean draining, List<ServerAddress> standbys,
            boolean scratch) {

        public Route(String id, long epoch, Optional<ServerAddress> primary, boolean draining, List<ServerAddress> standbys) {
            this(id, epoch, primary, draining, standbys, false);
        }
    }

    /** By the names of the databases. A name stays for a while when none of its copies is heard. It does not block. */
    Map<String, Route> routes();

    /** Whether a storage node is down or unreachable. It is false before the first database, and does not block. */
    boolean missesStorageNode();

    /** The listener runs after each change of the routes, and must not block. */
    void onChange(Runnable listener);

    /**
     * Completes when a standby has all that the primary of that epoch had committed locally before this call, and at once for a
     * single copy. It fails if that is not so within 30 s, or the primary is deposed.
     */
    CompletionStage<Void> awaitReplicated(String id, long epoch);

    /** The same, but it needs no standby unless that backend is among the {@link CancelledWaits}. */
    CompletionStage<Void> awaitIfCancelled(String id, long epoch, int backendPid);
}
