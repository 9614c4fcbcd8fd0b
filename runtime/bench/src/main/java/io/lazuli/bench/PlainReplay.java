package io.lazuli.bench;

import io.lazuli.api.database.DatabaseApi;
import io.lazuli.database.model.Definition;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Records the WAL of a cloud's database with PostgreSQL's own tools, and has a server with default settings replay it. */
final class PlainReplay {

    private static final int RECEIVE_TRIES = 600;
    private static final long RECEIVE_POLL_MILLIS = 100;

    private final Servers servers;
    private final Postgres postgres;
    private final Path backup;
    private final Path received;
    private final String loginWithoutPort;
    private final int primaryPort;

    PlainReplay(WaitSide side, LaunchedCloud cloud, DatabaseApi.Database database) throws IOException {
        DatabaseApi.Copy primary = DatabaseLoad.primaryOf(database);
        Path server = Path.of(ProcessHandle.of(primary.pid()).flatMap(process -> process.info().command()).orElseThrow());
        servers = side.servers;
        postgres = new Postgres(server.getParent(), side.directory, servers);
        backup = side.directory.resolve("backup");
        received = Files.createDirectory(side.directory.resolve("received"));
        Path passwords = Files.copy(ArchiveLoad.directoryOf(cloud, database, primary.node()).resolve("pgpass"),
                side.directory.resolve("pgpass"));
        loginWithoutPort = "host=%s dbname=%s user=%s passfile=%s options=--wal_sender_timeout=0 port="
                .formatted(GatewayProcess.LOOPBACK, database.name(), Definition.ADMIN, passwords.getFileName());
        primaryPort = primary.port();
    }

    void beginRecording() throws IOException, InterruptedException {
        servers.start("pg_receivewal", client("pg_receivewal", primaryPort, "--no-sync", "--directory=" + received));
        servers.run("pg_basebackup", client("pg_basebackup", primaryPort, "--no-sync", "--checkpoint=fast", "-D" + backup));
    }

    /** Returns the time at which the recorded WAL ends. */
    Instant endRecording() throws IOException, InterruptedException {
        Path last = received.resolve(query(primaryPort, "select pg_walfile_name(pg_switch_wal())"));
        Instant end = Instant.now();
        // A restore ends before the next commit.
        query(primaryPort, "select pg_logical_emit_message(true, 'end', '')");
        for (int tries = 0; Files.notExists(last); tries++) {
            if (tries == RECEIVE_TRIES) {
                throw new IOException(last + " has not arrived:\n" + Files.readString(servers.log("pg_receivewal")));
            }
            Thread.sleep(RECEIVE_POLL_MILLIS);
        }
        servers.close();
        for (Path file : DurableFiles.list(received)) {
            if (file.compareTo(last) <= 0) {
                Files.move(file, backup.resolve("pg_wal").resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return end;
    }

    /**
     * The time from the start of a server until it admits clients. All WAL is in its place before, synced and cached.
     *
     * @param check a statement that fails if data are missing
     */
    Duration measure(String check) throws IOException, InterruptedException {
        Path data = backup.resolveSibling("replayed");
        servers.run("cp", List.of("cp", "-R", backup.toString(), data.toString()));
        // The server's user must get through the directory of the whole run.
        postgres.directory().getParent().toFile().setExecutable(true, false);
        postgres.take(data);
        servers.run("sync", List.of("sync", "-f", data.toString()));
        long startNanos = System.nanoTime();
        int port = postgres.start(data);
        Duration taken = Duration.ofNanos(System.nanoTime() - startNanos);
        query(port, check);
        servers.close();
        DurableFiles.deleteTree(data);
        return taken;
    }

    private String query(int port, String statement) throws IOException, InterruptedException {
        return servers.run("psql", client("psql", port, "--no-psqlrc", "--tuples-only", "--command=" + statement)).strip();
    }

    private List<String> client(String program, int port, String... arguments) {
        return Stream.concat(Stream.of(postgres.programs().resolve(program).toString(), "--no-password",
                "--dbname=" + loginWithoutPort + port), Stream.of(arguments)).toList();
    }
}
