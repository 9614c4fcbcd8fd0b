package io.lazuli.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobCommandsTest {

    private static final String RUNS = "/deployments/shop/jobs/report/runs";
    private static final String LOST = """
            "number":1,"state":"Lost","exitCode":null,"error":"node-2 has left the cloud","retriedAs":2,"trigger":"Schedule",
            "node":"node-2","missed":3,"dueMillis":7200000,"startedAtMillis":200000000,"endedAtMillis":200005000""";
    private static final String RUNNING = "\"number\":2,\"state\":\"Running\",\"node\":\"node-1\",\"endedAtMillis\":null";
    private static final String FAILED = "\"number\":2,\"state\":\"Failed\",\"exitCode\":7,\"endedAtMillis\":9";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final StubAdmin admin = new StubAdmin()
            .answers("GET /deployments", 200, "{\"deployments\":[{\"name\":\"gone\"},{\"name\":\"shop\"}]}")
            .answers("GET /deployments/shop/jobs", 200, "{\"runs\":[" + report(LOST) + "," + report(RUNNING) + "],\"jobs\":["
                    + report("\"schedule\":\"0 3 * * *\",\"timeZone\":\"Europe/Berlin\",\"nextMillis\":266400000") + "]}")
            .answers("POST " + RUNS, 201, report("\"number\":1"));

    @AfterEach
    void close() {
        admin.close();
    }

    @Test
    void runShowsTheOutputFollowsARetryAndEndsWithItsExitCode() {
        page("/1?offset=0", LOST, "");
        page("/2?offset=0", FAILED, "2026-01-01T00:00:00.000Z OUT   a,b\\n2026-01-01T00:00:00.000Z ERROR bad\\nat x\\n");
        page("/2?offset=90", FAILED, "");

        assertEquals(7, lazuli("run", "shop/report"));

        assertEquals("  a,b\n", out.toString(StandardCharsets.UTF_8));
        assertEquals("lazuli: shop/report/1 Lost: node-2 has left the cloud\nERROR bad\nat x\nlazuli: shop/report/2 Failed\n",
                err.toString(StandardCharsets.UTF_8));
    }

    @Test
    void aDetachedRunGetsItsArgumentsUnchangedAndPrintsItsName() {
        assertEquals(0, lazuli("run", "shop/report", "--detach", "@pom.xml", "--", "--help", ""));

        assertEquals("shop/report/1\n", out.toString(StandardCharsets.UTF_8));
        assertTrue(admin.requests().getLast().contains("[\"@pom.xml\",\"--help\",\"\"]"), admin.requests().getLast());
    }

    @Test
    void anAddedJobGetsItsWordsUnchangedAndIsListedWithItsCommand() {
        String job = report("""
                "schedule":"@daily","timeZone":"UTC","nextMillis":0,"added":{"role":"web","command":["echo","a b"]}""");
        admin.answers("PUT /deployments/shop/jobs/report", 200, job)
                .answers("GET /deployments/shop/jobs", 200, "{\"jobs\":[" + job + "]}");

        assertEquals(0, lazuli("jobs", "add", "shop", "report", "--timeout", "2min", "--", "a", "@pom.xml", "--", "--json", ""));
        String request = admin.requests().getLast();
        assertTrue(request.contains("[\"a\",\"@pom.xml\",\"--\",\"--json\",\"\"],\"timeoutMillis\":120000"), request);

        assertEquals(0, lazuli("jobs", "shop"));
        assertTrue(out.toString(StandardCharsets.UTF_8).contains("00:00:00 UTC  web   echo 'a b'"));
    }

    @Test
    void aForgottenNameOrAScheduleWithoutQuotesAddsNoJob() {
        assertEquals(1, lazuli("jobs", "add", "shop", "--", "python", "clean.py"));
        assertEquals(1, lazuli("jobs", "add", "shop", "report", "--schedule", "0", "3", "*", "--", "clean"));
        assertEquals(1, lazuli("jobs", "add", "shop", "report"));

        assertEquals(List.of(), admin.requests());
    }

    @Test
    void theWordExecKeepsAnArgumentFileUnreadOnlyAsTheCommand(@TempDir Path directory) throws IOException {
        String file = "@" + Files.writeString(directory.resolve("arguments"), "--help");

        assertEquals(0, lazuli("jobs", "exec", file));
        assertEquals(1, lazuli("--project=red", "exec", "shop/web/first", file));

        assertTrue(err.toString(StandardCharsets.UTF_8).contains("should be NAME, NAME/ROLE"));
    }

    @Test
    void aProjectMayHaveTheNameOfACommand() {
        assertEquals(0, lazuli("--project", "builds", "jobs", "--help"));
    }

    @Test
    void jobsTellsWhatWasMissedInTheZoneOfTheJob() {
        assertEquals(0, lazuli("jobs"));

        List<String> lines = out.toString(StandardCharsets.UTF_8).replaceAll(" +", " ").lines().toList();
        assertEquals("shop/report 0 3 * * * Europe/Berlin 1970-01-04 03:00:00 CET", lines.get(1));
        assertEquals("shop/report/1 Lost - Schedule node-2 1970-01-03 08:33:20 CET 5s "
                + "catches up on 3 missed times since 1970-01-01 03:00:00 CET; node-2 has left the cloud", lines.get(4));
    }

    @Test
    void stoppingAJobStopsTheRunsThatGoOn() {
        admin.answers("POST " + RUNS + "/2/stop", 200, report(RUNNING));
        page("/2?offset=0", FAILED, "");

        assertEquals(0, lazuli("jobs", "stop", "shop/report"));

        assertEquals("shop/report/2 Failed\n", out.toString(StandardCharsets.UTF_8));
    }

    @Test
    void aNodeIsNotDrainedWhileItHasARun() {
        admin.answers("GET /instances", 200, "{}").answers("POST /nodes/node-1/drain", 202, "{}");

        assertEquals(1, lazuli("node", "drain", "node-1", "--timeout", "0"));

        assertTrue(err.toString(StandardCharsets.UTF_8).contains("shop/report/2"));
    }

    @Test
    void aNodeIsNotDrainedWhileItHasABuild() {
        admin.answers("GET /instances", 200, "{}").answers("POST /nodes/node-3/drain", 202, "{}");
        assertEquals(0, lazuli("node", "drain", "node-3", "--timeout", "0"));
        String builds = """
                {"builds":[{"node":"node-1"},
                {"deployment":"shop","project":"red","number":4,"node":"node-3","endedAtMillis":END}]}""";

        admin.answers("GET /builds", 200, builds.replace("END", "null"));
        assertEquals(1, lazuli("node", "drain", "node-3", "--timeout", "0"));
        assertTrue(err.toString(StandardCharsets.UTF_8).contains("'lazuli builds stop shop 4 --project red'"));

        admin.answers("GET /builds", 200, builds.replace("END", "9"));
        assertEquals(0, lazuli("node", "drain", "node-3", "--timeout", "0"));
    }

    private void page(String path, String run, String text) {
        admin.answers("GET " + RUNS + path, 200, report(run + ",\"log\":{\"nextOffset\":90,\"text\":\"" + text + "\"}"));
    }

    private static String report(String fields) {
        return "{\"deployment\":\"shop\",\"role\":\"report\"," + fields + "}";
    }

    private int lazuli(String... words) {
        Console console = new Console(new PrintStream(out), new PrintStream(err), false, 80);
        return Main.run(console, Stream.concat(Stream.of("--endpoint", admin.url()), Stream.of(words)).toArray(String[]::new));
    }
}
