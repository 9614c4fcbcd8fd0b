package io.lazuli.systemtest.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.engine.Installations;
import io.lazuli.database.engine.TestPostgres;
import io.lazuli.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs PostgreSQL's programs, and others, in a directory. */
record ClientPrograms(Path directory) {

    static String ofPostgres(String name) {
        Installations installed = TestPostgres.INSTALLED;
        return installed.program(Collections.max(installed.majorVersions()), name).orElseThrow().toString();
    }

    /** Returns what the program has printed. It must succeed. */
    String run(String... command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(directory, "output", "");
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        Process process = builder.start();
        try {
            assertTrue(process.waitFor(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS), command[0] + " has not ended");
            String printed = Files.readString(output).strip();
            assertEquals(0, process.exitValue(), printed);
            return printed;
        } finally {
            process.destroyForcibly();
        }
    }

    /** Runs the statements on a server that has nothing to do with a cloud, and returns its dump in the custom format. */
    Path dumpOfPlainServer(String statements) throws IOException, InterruptedException {
        asOrdinaryUser(ofPostgres("initdb"), "-D", "plain", "-U", "postgres", "-E", "UTF8", "--no-locale", "--no-sync");
        asOrdinaryUser(ofPostgres("pg_ctl"), "start", "-D", "plain", "-l", "plain.log", "-o", "-F -h '' -k '" + directory + "'");
        try {
            String server = "user=postgres host='" + directory + "'";
            run(ofPostgres("psql"), "-X", "-d", server, "-c", statements);
            run(ofPostgres("pg_dump"), "-Fc", "-f", "plain.dump", "-d", server);
            return directory.resolve("plain.dump");
        } finally {
            asOrdinaryUser(ofPostgres("pg_ctl"), "stop", "-D", "plain", "-m", "immediate");
        }
    }

    /** The server refuses root. */
    private void asOrdinaryUser(String... command) throws IOException, InterruptedException {
        Stream<String> before = System.getProperty("user.name").equals("root")
                ? Stream.of("unshare", "-U", "--map-user=nobody") : Stream.empty();
        run(Stream.concat(before, Stream.of(command)).toArray(String[]::new));
    }
}
