package io.lazuli.bench;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Starts what the entities are compared with: {@link PekkoPeerNode}s on one PostgreSQL. */
final class PekkoPeer {

    private static final String SCHEMA = "/schema/postgres/postgres-create-schema.sql";

    private final Postgres postgres;
    private final Servers servers;

    PekkoPeer(Postgres postgres, Servers servers) {
        this.postgres = postgres;
        this.servers = servers;
    }

    /** With an empty database. Returns the address of the carts at each node. */
    List<URI> start(int nodes) throws IOException, InterruptedException {
        int databasePort = postgres.start("postgres-" + nodes);
        try (InputStream schema = PekkoPeer.class.getResourceAsStream(SCHEMA)) {
            postgres.runScript(databasePort, schema.readAllBytes());
        }
        int seedPort = Servers.freePort();
        List<URI> endpoints = new ArrayList<>();
        List<Process> processes = new ArrayList<>();
        for (int node = 0; node < nodes; node++) {
            int httpPort = Servers.freePort();
            List<String> command = GatewayProcess.java();
            command.add(PekkoPeerNode.class.getName());
            Stream.of(httpPort, node == 0 ? seedPort : Servers.freePort(), seedPort, databasePort, nodes)
                    .forEach(number -> command.add(number.toString()));
            processes.add(servers.start("peer-" + node, command));
            endpoints.add(URI.create("http://" + GatewayProcess.LOOPBACK + ":" + httpPort + "/cart"));
        }
        for (int node = 0; node < nodes; node++) {
            servers.awaitPort("peer-" + node, processes.get(node), endpoints.get(node).getPort());
        }
        return endpoints;
    }
}
