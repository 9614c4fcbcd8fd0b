package io.lazuli.database.board;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.database.board.AgentReport.Listing;
import io.lazuli.database.board.AgentReport.Serves;
import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.model.Topology;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RouteChoiceTest {

    @Test
    void oneCopyInALaterEpochTakesTheRouteFromThePrimaryAndItsReaders() {
        assertEquals(new Topology.Route("1", 5, Optional.empty(), false, List.of()),
                route(copy("a", 1, 4, Serves.WRITES), copy("b", 1, 4, Serves.READS), copy("c", 1, 5, Serves.NOTHING)));
    }

    @Test
    void silentNodeKeepsItsWritersButGetsNoReaders() {
        assertEquals(new Topology.Route("1", 4, Optional.of(at("silent")), false, List.of(at("b"))),
                route(copy("silent", 1, 4, Serves.WRITES), copy("b", 1, 4, Serves.READS), copy("mute", 1, 4, Serves.READS)));
    }

    @Test
    void nameLeadsToItsNewestLiveDatabase() {
        Listing hidden = new Listing("3", "shop", 3, false, 1, Serves.WRITES, Optional.of(at("c")), false);
        assertEquals(new Topology.Route("2", 1, Optional.of(at("b")), true, List.of()),
                route(copy("a", 1, 9, Serves.WRITES), copy("b", 2, 1, Serves.LAST_WRITES), hidden));
    }

    private static Topology.Route route(Listing... copies) {
        return RouteChoice.of(Stream.of(copies), Set.of("a", "b", "c")).get("shop");
    }

    private static Listing copy(String node, int serial, long epoch, Serves serves) {
        return new Listing(String.valueOf(serial), "shop", serial, true, epoch, serves, Optional.of(at(node)), false);
    }

    private static ServerAddress at(String node) {
        return new ServerAddress(node, node, 1, 0);
    }
}
