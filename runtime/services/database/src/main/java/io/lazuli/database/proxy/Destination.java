package io.lazuli.database.proxy;

import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.model.Topology.Route;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The server of one connection, and the route under which it was chosen. */
public record Destination(String database, String id, long epoch, ServerAddress server, boolean primary) {

    /**
     * Empty while new connections must wait.
     *
     * @param failed the servers that have not answered this connection
     * @param turn spreads connections over the standbys
     */
    public static Optional<Destination> choose(
            String database, Route route, Port port, Set<ServerAddress> failed, int turn) {
        List<ServerAddress> standbys = port.equals(PortTable.DATABASE) ? List.of()
                : route.standbys().stream().filter(standby -> !failed.contains(standby)).toList();
        return route.primary().filter(any -> !route.draining()).map(primary -> new Destination(database, route.id(),
                route.epoch(), standbys.isEmpty() ? primary : standbys.get(Math.floorMod(turn, standbys.size())),
                standbys.isEmpty()));
    }

    /** Whether the server still has the part for which it was chosen. */
    public boolean isOn(Route route) {
        return route.id().equals(id) && route.epoch() == epoch && route.primary().isPresent()
                && (primary ? route.primary().get().equals(server) : route.standbys().contains(server));
    }
}
