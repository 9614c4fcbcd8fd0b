package io.lazuli.database.board;

import io.lazuli.database.board.AgentReport.Listing;
import io.lazuli.database.board.AgentReport.Serves;
import io.lazuli.database.model.Topology;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the routes in what the agents tell. */
final class RouteChoice {

    private RouteChoice() {}

    /**
     * One copy in a later epoch takes the route from a primary. Silence alone does not, because a server may outlive its node.
     *
     * @param reachable only standbys on these nodes get readers
     */
    static Map<String, Topology.Route> of(Stream<Listing> copies, Set<String> reachable) {
        return copies.filter(Listing::live).collect(Collectors.groupingBy(
                Listing::name, Collectors.collectingAndThen(Collectors.toList(), named -> route(named, reachable))));
    }

    private static Topology.Route route(List<Listing> named, Set<String> reachable) {
        Listing newest = Collections.max(named, Comparator.comparing(Listing::serial));
        String id = newest.id();
        long epoch = named.stream().filter(copy -> copy.id().equals(id)).mapToLong(Listing::epoch).max().orElseThrow();
        List<Listing> present = named.stream().filter(copy -> copy.id().equals(id) && copy.epoch() == epoch).toList();
        Optional<Listing> primary = present.stream().filter(Listing::writes).findAny();
        return new Topology.Route(id, epoch, primary.flatMap(Listing::address),
                primary.filter(copy -> copy.serves() == Serves.LAST_WRITES).isPresent(),
                present.stream().filter(copy -> copy.serves() == Serves.READS).flatMap(copy -> copy.address().stream())
                        .filter(address -> reachable.contains(address.node())).toList(), newest.scratch());
    }
}
