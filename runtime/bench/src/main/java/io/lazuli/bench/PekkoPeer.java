package io.lazuli.bench;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Starts what the entities are compared with: {@link PekkoPeerNode}s on one PostgreSQL, which syncs each commit by default. */
final class PekkoPeer {

    private static final String SCHEMA = "/schema/postgres/postgres-create-schema.sql";
    private static final String USER = "postgres";
    private static final int READY_TRIES = 100;
    private static final long READY_POLL_MILLIS = 100;

    private final Path programs;
    private final Path directory;
    private final Servers servers;

    /** @param programs the directory of PostgreSQL's programs */
    PekkoPeer(Path programs, Path directory, Servers servers) {
        this.programs = programs;
        this.directory = directory;
        this.servers = servers;
    }

    /** With an empty database. Returns the address of the carts at each node. */
    List<URI> start(int nodes) throws IOException, InterruptedException {
        int databasePort = startDatabase(Files.createDirectory(directory.resolve("postgres-" + nodes)));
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

    private int startDatabase(Path data) throws IOException, InterruptedException {
        if (isRoot()) {
            directory.toFile().setExecutable(true, false);
            Files.setOwner(data, data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
        }
        servers.run("initdb", command("initdb", "--auth=trust", "--username=" + USER, "--pgdata=" + data));
        int port = Servers.freePort();
        servers.start("postgres", port, command("postgres", "-D", data.toString(), "-h", GatewayProcess.LOOPBACK, "-p", "" + port,
                "-k", data.toString(), "-c", "max_connections=200"));
        List<String> ready = command("pg_isready", "-h", GatewayProcess.LOOPBACK, "-p", "" + port);
        for (int tries = 0; tries < READY_TRIES && servers.start("pg_isready", ready).waitFor() != 0; tries++) {
            Thread.sleep(READY_POLL_MILLIS);
        }
        Path script = directory.resolve("schema.sql");
        try (InputStream schema = PekkoPeer.class.getResourceAsStream(SCHEMA)) {
            Files.write(script, schema.readAllBytes()).toFile().setReadable(true, false);
        }
        servers.run("psql", command("psql", "-h", GatewayProcess.LOOPBACK, "-p", "" + port, "-U", USER,
                "--set=ON_ERROR_STOP=1", "--file=" + script));
        return port;
    }

    /** PostgreSQL refuses to run as root. */
    private List<String> command(String program, String... arguments) {
        List<String> line = new ArrayList<>(
                isRoot() ? List.of("setpriv", "--reuid=" + USER, "--regid=" + USER, "--init-groups") : List.of());
        line.add(programs.resolve(program).toString());
        line.addAll(List.of(arguments));
        return line;
    }

    private static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }
}
