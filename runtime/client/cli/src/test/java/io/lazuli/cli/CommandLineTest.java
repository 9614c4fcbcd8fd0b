package io.lazuli.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.cli.terminal.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What each command asks the management API, and what it tells people and programs. */
class CommandLineTest {

    private static final String TWO_INSTANCES = """
            {"instances":[
             {"deployment":"wc","role":"counter","index":0,"node":"node-1","pid":11,"state":"Ready","restartCount":0,"sinceMillis":1,"lastError":null},
             {"deployment":"wc","role":"counter","index":1,"node":"node-2","pid":12,"state":"Cycling","restartCount":3,"sinceMillis":1,"lastError":"boom\\nat x"}]}""";
    private static final String TWO_READY = TWO_INSTANCES.replace("Cycling", "Ready");

    private final StubAdmin admin = new StubAdmin();
    private final Socket closed = new Socket();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @AfterEach
    void stop() throws IOException {
        admin.close();
        closed.close();
    }

    @Test
    void psPrintsATableForPeople() {
        admin.answers("GET /instances", 200, TWO_INSTANCES);
        assertEquals(0, lazuli("ps"));
        List<String> lines = out().lines().toList();
        assertTrue(lines.getFirst().matches("INSTANCE +STATE +NODE +PID +RESTARTS +SINCE +LAST ERROR"), lines.getFirst());
        assertTrue(lines.get(2).matches("wc/counter/1 +Cycling +node-2 +12 +3 +[0-9]+d +boom"), lines.get(2));
    }

    /** Instance 0 runs nowhere: there is no log that would tell more. */
    @Test
    void psShowsTheWholeReasonWhyAnInstanceHasFailed() {
        String reason = "ended " + "n".repeat(50) + " and " + "m".repeat(50) + " by System.exit; 'lazuli restart' starts it again";
        admin.answers("GET /instances", 200, """
                {"instances":[
                {"deployment":"wc","role":"counter","index":0,"node":null,"pid":null,"state":"Failed","restartCount":0,"sinceMillis":1,
                 "lastError":"%1$s"},
                {"deployment":"wc","role":"counter","index":1,"node":"node-1","pid":12,"state":"Failed","restartCount":7,"sinceMillis":1,
                 "lastError":"%1$s"}]}""".formatted(reason));
        assertEquals(0, lazuli("ps"));
        List<String> lines = out().lines().toList();
        assertTrue(lines.get(1).matches("wc/counter/0 +Failed +- +- +0 +[0-9]+d +" + reason), lines.get(1));
        assertTrue(lines.get(2).endsWith(reason), lines.get(2));
    }

    @Test
    void psSaysHowAStoppedDeploymentIsStarted() {
        admin.answers("GET /instances", 200, "{\"instances\":[]}");
        admin.answers("GET /deployments", 200, """
                {"deployments":[{"name":"mail","stopped":true,"missingSettings":["main.settings.key"]},
                {"name":"shop","stopped":true}]}""");
        assertEquals(0, lazuli("ps"));
        assertEquals(List.of("mail is stopped and lacks secret settings. After 'lazuli set mail main.settings.key=VALUE', "
                + "'lazuli start mail' starts it.", "shop is stopped. 'lazuli start shop' starts it."), out().lines().toList());
    }

    @Test
    void psPrintsTheAnswerForPrograms() throws IOException {
        admin.answers("GET /instances", 200, TWO_INSTANCES);
        assertEquals(0, lazuli("ps", "--json"));
        assertEquals("Cycling", new ObjectMapper().readTree(out()).path("instances").path(1).path("state").asText());
    }

    @Test
    void psOfAnUnknownDeploymentFailsInOneLine() {
        admin.answers("GET /deployments/nope", 404, "{\"error\":{\"code\":\"DeploymentNotFound\",\"message\":\"there is no deployment nope\"}}");
        assertEquals(1, lazuli("ps", "nope"));
        assertEquals("lazuli: there is no deployment nope (DeploymentNotFound)\n", err());
    }

    @Test
    void aNodeThatDoesNotAnswerIsPassedOver() throws IOException {
        admin.answers("GET /queues", 200, "{\"queues\":[{\"name\":\"lines\",\"approximateMessageCount\":7}]}");
        assertEquals(0, run("queue", "list", "--endpoint", "http://127.0.0.1:" + closedPort(), "--endpoint", admin.url()));
        assertTrue(out().matches("(?s)QUEUE +MESSAGES\nlines +7\n"), out());
    }

    @Test
    void aNodeThatIsNotReadyIsPassedOver() {
        try (StubAdmin busy = new StubAdmin()) {
            busy.answers("POST /queues/q/messages", 503, "{\"error\":{\"code\":\"ServerBusy\",\"message\":\"later\"}}");
            admin.answers("POST /queues/q/messages", 201, "{\"id\":\"1\"}");
            assertEquals(0, run("queue", "put", "q", "hello", "--endpoint", busy.url(), "--endpoint", admin.url()));
        }
        assertEquals(List.of("POST /queues/q/messages {\"text\":\"hello\"}"), admin.requests());
    }

    @Test
    void noNodeAnswersIsSaidInOneLine() throws IOException {
        assertEquals(1, run("ps", "--endpoint", "http://127.0.0.1:" + closedPort()));
        assertEquals(1, err().lines().count());
        assertTrue(err().contains("answers"), err());
    }

    @Test
    void receivedMessagesArePrintedOneALine() {
        admin.answers(
                "POST /queues/q/receive?count=2&visibilityTimeoutSeconds=30&delete=true", 200,
                "{\"messages\":[{\"text\":\"one\"},{\"text\":\"two\"}]}");
        assertEquals(0, lazuli("queue", "get", "q", "-n", "2", "--delete"));
        assertEquals("one\ntwo\n", out());
    }

    @Test
    void deploySendsTheJarWithCountsAndSettings(@TempDir Path directory) throws IOException {
        Path jar = Files.writeString(directory.resolve("My-Roles-1.2.jar"), "jar");
        admin.answers("PUT /deployments/my-roles?count=counter%3D2&set=counter.key%3Da%20b", 201, "{\"name\":\"my-roles\"}")
                .answers("GET /deployments/my-roles", 200, "{\"roles\":[{\"name\":\"counter\",\"instances\":2,\"ready\":2}]}")
                .answers("GET /instances?deployment=my-roles", 200, TWO_READY);
        assertEquals(0, lazuli("deploy", jar.toString(), "--count", "counter=2", "--set", "counter.key=a b"));
        assertEquals("PUT /deployments/my-roles?count=counter%3D2&set=counter.key%3Da%20b jar", admin.requests().get(1));
    }

    @Test
    void deployOfNothingNamesTheSamples() {
        assertEquals(1, lazuli("deploy", "no-such-thing"));
        assertTrue(err().startsWith("lazuli: there is no folder, file or sample 'no-such-thing'"), err());
    }

    @Test
    void scaleSendsEveryRole() {
        admin.answers("POST /deployments/wc/scale", 200, "{}")
                .answers("GET /deployments/wc", 200, "{\"roles\":[{\"instances\":2,\"ready\":2}]}")
                .answers("GET /instances?deployment=wc", 200, TWO_READY);
        assertEquals(0, lazuli("scale", "wc", "counter=2", "other=0"));
        assertEquals(List.of("POST /deployments/wc/commands/scale/losses?count=counter%3D2&count=other%3D0&quick=true {}",
                "GET /deployments/wc", "POST /deployments/wc/scale {\"counter\":2,\"other\":0}"), admin.requests().subList(0, 3));
    }

    @Test
    void scaleToANumberThatIsNoneIsRefusedBeforeAnythingIsSent() {
        assertEquals(1, lazuli("scale", "wc", "counter=many"));
        assertEquals(List.of(), admin.requests());
    }

    @Test
    void restartNamesOneInstance() {
        admin.answers("POST /deployments/wc/instances/counter/1/restart", 202, "{}");
        assertEquals(0, lazuli("restart", "wc/counter/1"));
        assertEquals(1, lazuli("restart", "wc"));
    }

    @Test
    void logsOfAllInstancesNameTheInstanceInEachLine() {
        admin.answers("GET /deployments/wc", 200, "{}")
                .answers("GET /instances?deployment=wc", 200, TWO_INSTANCES)
                .answers("GET /deployments/wc/logs?instance=counter%2F0&offset=0&maxBytes=65536", 200, "{\"nextOffset\":4,\"text\":\"a\\nb\\n\"}")
                .answers("GET /deployments/wc/logs?instance=counter%2F0&offset=4&maxBytes=65536", 200, "{\"nextOffset\":4,\"text\":\"\"}")
                .answers("GET /deployments/wc/logs?instance=counter%2F1&offset=0&maxBytes=65536", 200, "{\"nextOffset\":2,\"text\":\"c\\n\"}")
                .answers("GET /deployments/wc/logs?instance=counter%2F1&offset=2&maxBytes=65536", 200, "{\"nextOffset\":2,\"text\":\"\"}");
        assertEquals(0, lazuli("logs", "wc"));
        assertEquals("counter/0 | a\ncounter/0 | b\ncounter/1 | c\n", out());
    }

    @Test
    void statusShowsNodesAndGroups() {
        admin.answers("GET /status", 200, """
                {"cloud":"lazuli","ready":true,"nodes":[{"id":"node-1","pid":5,"state":"up","roles":["storage"],"endpoints":{"queue":"http://h:1"},
                 "warnings":["the disk is full"]}],
                 "groups":[{"group":0,"leader":"node-1","term":2,"appliedIndex":9,"replicas":[{"node":"node-1","alive":true,"lagEntries":0}]}],
                 "problems":["node-2 is gone"]}""");
        assertEquals(0, lazuli("status"));
        assertTrue(out().contains("Problem: node-2 is gone"), out());
        assertTrue(out().contains("node-1  5    up     storage"), out());
        assertTrue(out().contains("Warning: the disk is full"), out());
        assertTrue(out().contains("0      node-1  2     9        node-1 (0)"), out());
    }

    @Test
    void statusCountsTheCopiesOfTheNodesThatAnswerAndSaysThatAFullNodeStopsNoWrites() {
        String status = """
                {"placement":{"tableVersion":2,"copies":3,"roomBytes":%d,"members":[{"state":"active","answered":true},
                 {"state":"active","answered":true},{"state":"active","answered":%b}]}}""";
        admin.answers("GET /status", 200, status.formatted(2048, false));
        assertEquals(0, lazuli("status"));
        assertTrue(out().contains("Blobs: room for 2.0 KiB more, with 2 copies on the nodes that answer."), out());
        admin.answers("GET /status", 200, status.formatted(0, true));
        assertEquals(0, lazuli("status"));
        assertTrue(out().contains("Blobs: no more fit with 3 copies; writes go on while enough nodes have room."), out());
    }

    @Test
    void statusNamesTheNodeOfASlowDiskAndTheRoomForBlobs() {
        admin.answers("GET /status", 200, """
                {"nodes":[{"id":"node-1","state":"up","warnings":["the disk of /data/chunks is slow"]}],
                 "placement":{"tableVersion":2,"copies":3,"roomBytes":2048,
                  "moves":[{"kind":"rebalance","doneBytes":1,"pendingBytes":3,"stalledBy":"the repair goes first"}]}}""");
        assertEquals(0, lazuli("status"));
        assertTrue(out().endsWith("""
                Warning: on node-1, the disk of /data/chunks is slow

                Blobs: room for 2.0 KiB more, with 3 copies.
                Rebalancing: 25%, 3 B left, stands still: the repair goes first.
                """), out());
    }

    @Test
    void aNodeIsRemovedWhenItHoldsNothing() {
        admin.answers("POST /nodes/node-1/remove?fewerCopies=false", 202, "{}")
                .answers("GET /status", 200, """
                        {"nodes":[{"id":"node-1","state":"up","endpoints":{"raft":"h:1"}}],
                         "groups":[{"group":0,"leader":"node-2","replicas":[{"node":"node-2","address":"h:2"}]}]}""")
                .answers("GET /chunks", 200, "{\"nodes\":[{\"node\":\"node-1\",\"answered\":true,\"chunks\":0}]}");
        assertEquals(0, lazuli("node", "remove", "node-1"));
        assertTrue(out().startsWith("node-1 holds nothing any more."), out());
    }

    @Test
    void whyANodeCannotBeGivenUpIsSaidInOneLine() {
        admin.answers("POST /nodes/node-1/replace", 409, "{\"error\":{\"code\":\"NodeNeeded\",\"message\":\"node-1 is running\"}}");
        assertEquals(1, lazuli("node", "replace", "node-1"));
        assertEquals("lazuli: node-1 is running (NodeNeeded)\n", err());
    }

    @Test
    void partitionsAreShownPageByPage() {
        admin.answers("GET /partitions", 200, """
                        {"ranges":[{"account":"shop","table":"orders","low":"","high":"a key that is too long to be shown","group":0,"node":"node-1","state":"live",
                         "entities":5,"bytes":1536,"writesPerSecond":1.25,"readsPerSecond":120.4}],"nextMarker":"shop/p"}""")
                .answers("GET /partitions?marker=shop%2Fp", 200, """
                        {"ranges":[{"account":"shop","table":"prices","low":"k","high":"","group":1,"node":null,"state":"moving",
                         "entities":0,"bytes":0,"writesPerSecond":0,"readsPerSecond":0}]}""");
        assertEquals(0, lazuli("status", "--partitions"));
        List<String> lines = out().lines().toList();
        assertTrue(lines.get(1).matches("shop +orders +- +a key that is too long … +live +0 +node-1 +5 +1.5 KiB +1.[23] +120"), lines.get(1));
        assertTrue(lines.get(2).matches("shop +prices +k +- +moving +1 +- +0 +0 B +0.0 +0.0"), lines.get(2));
    }

    @Test
    void statusWithoutACloudFails(@TempDir Path empty) {
        assertEquals(1, run("status", "--data", empty.toString()));
        assertTrue(err().contains("there is no cloud in " + empty), err());
    }

    @Test
    void anUnknownCommandIsRefusedWithAHint() {
        assertEquals(2, run("fly"));
        assertTrue(err().contains("--help"), err());
    }

    @Test
    void accountsAreListedPageByPage() {
        admin.answers("GET /accounts", 200, "{\"accounts\":[{\"name\":\"devstoreaccount1\",\"createdAtMillis\":0,\"state\":\"configured\"}],\"nextMarker\":\"s\"}")
                .answers("GET /accounts?marker=s", 200, "{\"accounts\":[{\"name\":\"shop\",\"createdAtMillis\":1700000000123,\"state\":\"active\"}]}");
        assertEquals(0, lazuli("account", "list"));
        List<String> lines = out().lines().toList();
        assertTrue(lines.get(1).matches("devstoreaccount1 +configured +-"), lines.get(1));
        assertTrue(lines.get(2).matches("shop +active +2023-11-14T22:13:20Z"), lines.get(2));
    }

    @Test
    void aNodeThatHasNotHeardOfAnAccountIsNamed() {
        admin.answers("PUT /accounts/shop", 201, "{\"name\":\"shop\",\"unconfirmedNodes\":[\"node-2\"]}");
        assertEquals(0, lazuli("account", "create", "shop"));
        assertEquals("Created shop.\n", out());
        assertTrue(err().startsWith("node-2 does not answer"), err());
    }

    @Test
    void aCreatedAccountIsPrintedForPrograms() throws IOException {
        admin.answers("PUT /accounts/shop", 201, "{\"name\":\"shop\",\"state\":\"active\",\"unconfirmedNodes\":[]}");
        assertEquals(0, lazuli("account", "create", "shop", "--json"));
        assertEquals("active", new ObjectMapper().readTree(out()).path("state").asText());
    }

    @Test
    void blobsArePrintedForPeopleAndPrograms() throws IOException {
        blobService();
        admin.answers("GET /devstoreaccount1/photos?restype=container&comp=list&prefix=&delimiter=%2F", 200, """
                <EnumerationResults><Blobs>
                <Blob><Name>a&#x9b;b</Name><Properties><Last-Modified>Tue, 14 Nov 2023 22:13:20 GMT</Last-Modified>
                <Content-Length>5</Content-Length></Properties></Blob>
                <BlobPrefix><Name>tree/</Name></BlobPrefix></Blobs><NextMarker/></EnumerationResults>""");
        assertEquals(0, lazuli("blob", "list", "photos"));
        assertEquals(List.of("tree/  -      -", "a b    5      Tue, 14 Nov 2023 22:13:20 GMT"), out().lines().skip(1).toList());
        out.reset();
        assertEquals(0, lazuli("blob", "list", "photos", "--json"));
        assertEquals(new ObjectMapper().readTree("""
                {"prefixes":["tree/"],"blobs":[{"name":"a\\u009bb","bytes":5,"modifiedAtMillis":1700000000000}]}"""),
                new ObjectMapper().readTree(out()));
    }

    @Test
    void aMissingBlobIsNamed() {
        blobService();
        assertEquals(1, lazuli("blob", "rm", "photos/x"));
        assertEquals("lazuli: photos/x: there is no such blob (BlobNotFound)\n", err());
    }

    private void blobService() {
        admin.answers("GET /accounts/devstoreaccount1/keys", 200, "{\"key1\":\"a2V5MQ==\"}")
                .answers("GET /status", 200, "{\"nodes\":[{\"id\":\"node-1\",\"state\":\"up\",\"endpoints\":{\"blob\":\"" + admin.url() + "\"}}]}");
    }

    @Test
    void anEndpointThatIsNoUrlIsRefusedInOneLine() {
        assertEquals(1, run("ps", "--endpoint", "localhost:port"));
        assertTrue(err().startsWith("lazuli: 'localhost:port' is not the URL"), err());
    }

    @Test
    void theListOfCommandsHasWholeSentences() {
        assertEquals(0, new Main(CliServices.ALL, null, Map.of()).commandLine("completion").getSubcommands().values().stream()
                .map(command -> command.getCommandSpec().usageMessage())
                .filter(help -> !help.hidden() && !help.description()[0].endsWith("."))
                .count());
    }

    @Test
    void theRehearsalOfTheLauncherRunsWithoutACloud(@TempDir Path empty) {
        assertEquals(0, run("rehearse", "--data", empty.toString()), this::err);
    }

    @Test
    void anAnswerOfAnotherFormIsRefusedInOneLine() {
        admin.answers("GET /queues", 200, "{\"queues\":7}");
        assertEquals(1, lazuli("queue", "list"));
        assertTrue(err().matches("lazuli: the cloud sent an answer that this program cannot read: .*\n"), err());
    }

    @Test
    void aKeyIsRolledByItsNumber() {
        admin.answers("POST /accounts/shop/keys/2/roll", 200, "{}");
        assertEquals(0, lazuli("account", "roll-key", "shop", "2"));
        assertEquals(1, lazuli("account", "roll-key", "shop", "3"));
    }

    @Test
    void deletingAnAccountWaitsUntilItIsGone() {
        admin.answers("DELETE /accounts/shop", 202, "{}").answers("GET /accounts", 200, "{\"accounts\":[]}");
        assertEquals(0, lazuli("account", "delete", "shop"));
        assertEquals(List.of("DELETE /accounts/shop", "GET /accounts"), admin.requests());
    }

    @Test
    void anAccountThatHoldsWhatBecameImmutableIsNotSaidToBeDeleted() {
        admin.answers("DELETE /accounts/shop", 202, "{}").answers("GET /accounts", 200, "{\"accounts\":[{\"name\":\"shop\",\"state\":\"active\"}]}");
        assertEquals(1, lazuli("account", "delete", "shop"));
    }

    @Test
    void aConnectionStringNamesTheEndpointsOfOneNode() {
        admin.answers("GET /accounts/shop/keys", 200, "{\"name\":\"shop\",\"key1\":\"a2V5MQ==\"}")
                .answers("GET /status", 200, """
                        {"nodes":[{"id":"node-1","state":"down","endpoints":{"queue":"http://h:1","table":"http://h:2"}},
                         {"id":"node-2","state":"up","endpoints":{"queue":"http://h:3","table":"http://h:4"}}]}""");
        assertEquals(0, lazuli("account", "connection-string", "shop"));
        assertEquals("DefaultEndpointsProtocol=http;AccountName=shop;AccountKey=a2V5MQ==;QueueEndpoint=http://h:3/shop;"
                + "TableEndpoint=http://h:4/shop;\n", out());
        out.reset();
        assertEquals(0, lazuli("account", "connection-string", "shop", "--node", "node-1"));
        assertTrue(out().contains("QueueEndpoint=http://h:1/shop;"), out());
        assertEquals(1, lazuli("account", "connection-string", "shop", "--node", "node-9"));
        assertEquals(1, lazuli("account", "connection-string", "shop", "--key", "2"));
    }

    private int lazuli(String... arguments) {
        List<String> line = new ArrayList<>(List.of(arguments));
        line.addAll(List.of("--endpoint", admin.url()));
        return run(line.toArray(String[]::new));
    }

    private int run(String... arguments) {
        Console console = new Console(
                new PrintStream(out, true, StandardCharsets.UTF_8), new PrintStream(err, true, StandardCharsets.UTF_8), false, 80);
        return Main.run(console, arguments);
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    /** Bound, so that nobody else gets it, and not listened on. */
    private int closedPort() throws IOException {
        closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return closed.getLocalPort();
    }
}
