package io.lazuli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A PostgreSQL for the peers. It syncs each commit, as it does by default.
 *
 * @param programs the directory of PostgreSQL's programs
 */
record Postgres(Path programs, Path directory, Servers servers) {

    static final String USER = "postgres";

    private static final int READY_TRIES = 6_000;
    private static final long READY_POLL_MILLIS = 100;

    /** Starts a server with an empty database in a new directory of this name, and returns its port. */
    int start(String name) throws IOException, InterruptedException {
        Path data = Files.createDirectory(directory.resolve(name));
        take(data);
        servers.run("initdb", command("initdb", "--auth=trust", "--username=" + USER, "--pgdata=" + data));
        return start(data);
    }

    /** Starts a server on these data, and returns its port when it admits clients. */
    int start(Path data) throws IOException, InterruptedException {
        int port = Servers.freePort();
        Process server = servers.start("postgres", port, command("postgres", "-D", data.toString(), "-h", GatewayProcess.LOOPBACK,
                "-p", "" + port, "-k", data.toString(), "-c", "max_connections=200"));
        // The file has the server's state, and asking it takes no time from a recovery.
        for (int tries = 0; tries < READY_TRIES && server.isAlive(); tries++) {
            if (Files.readString(data.resolve("postmaster.pid")).contains("\nready")) {
                return port;
            }
            Thread.sleep(READY_POLL_MILLIS);
        }
        throw new IOException("PostgreSQL admits no clients:\n" + Files.readString(servers.log("postgres")));
    }

    /** Gives a data directory to the server's user. */
    void take(Path data) throws IOException, InterruptedException {
        if (isRoot()) {
            directory.toFile().setExecutable(true, false);
            servers.run("chown", List.of("chown", "-R", USER, data.toString()));
        }
    }

    void runScript(int port, byte[] sql) throws IOException, InterruptedException {
        Path script = Files.write(directory.resolve("schema.sql"), sql);
        script.toFile().setReadable(true, false);
        servers.run("psql", command("psql", "-h", GatewayProcess.LOOPBACK, "-p", "" + port, "-U", USER,
                "--set=ON_ERROR_STOP=1", "--file=" + script));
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
