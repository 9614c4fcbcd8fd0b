package io.lazuli.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import io.lazuli.api.cluster.NodeApi.Loss;
import io.lazuli.cli.admin.AdminClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeLossesTest {

    @Test
    void aCloudWithoutTheRouteGivesNoAnswer() throws IOException {
        HttpServer earlier = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        earlier.start();
        try {
            AdminClient admin =
                    new AdminClient(List.of("http://127.0.0.1:" + earlier.getAddress().getPort()), Optional.empty(), "test");
            assertEquals(Optional.empty(), NodeLosses.ask(admin, "node-1", Optional.empty()));
        } finally {
            earlier.stop(0);
        }
    }

    @Test
    void itWaitsOnlyWhileTheNodeCanSaveAllByItself() {
        List<Loss> mixed = List.of(new Loss("moves", true), new Loss("stays", false));
        Iterator<List<Loss>> answers = List.of(List.of(new Loss("moves", true)), mixed, List.<Loss>of()).iterator();

        assertEquals(mixed, NodeLosses.awaitPending(answers::next, Integer.MAX_VALUE, progress -> { }));
    }
}
