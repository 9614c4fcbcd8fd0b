package io.lazuli.systemtest.released;

import static io.lazuli.systemtest.released.Sample.awaitPage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.testing.Cloud;
import java.util.List;
import java.util.stream.Stream;

/** What came with the formats 18 to 30. The README of the resources lists it. */
final class SampleCompute {

    private static final boolean RUNS_THE_IMAGE = System.getProperty("os.arch").equals("amd64");

    private final Cloud cloud;

    SampleCompute(Cloud cloud) {
        this.cloud = cloud;
    }

    /** Starts what a restore leaves stopped. */
    void start() {
        cloud.command("start", "notes", "built");
        if (RUNS_THE_IMAGE) {
            cloud.command("start", "box");
        }
    }

    /** Ends the maintenance. */
    void check() {
        awaitPage(cloud, "notes", "onetwo");
        checkImage();
        checkMaintenance();
        checkSettings();
        assertHas(List.of("auditor", "read", "77"), json("database", "show", "ledger"),
                "/logins/0/name", "/logins/0/access", "/settings/max_connections");
        assertHas(List.of("@counter@ключ"), json("workflow", "entity", "list", "--waiting"), "/entities/0/id");
        assertHas(List.of("add", "5"), json("workflow", "entity", "show", "counter@ключ"),
                "/operations/0/name", "/operations/0/input");
    }

    /** Returns the volume to that snapshot. A backup does not hold it. */
    void checkSnapshotByHand() {
        List<String> numbers = json("volume", "show", "notes").path("snapshots").valueStream()
                .filter(snapshot -> snapshot.path("note").asText().equals("after one"))
                .map(snapshot -> snapshot.path("number").asText()).toList();
        assertEquals(1, numbers.size(), "the snapshots with the note 'after one'");
        cloud.command("volume", "restore", "notes", "--snapshot", numbers.getFirst());
        awaitPage(cloud, "notes", "one");
    }

    private void checkImage() {
        assertHas(List.of("box", "amd64", "false"), json("image", "list"),
                "/images/0/uses/0/deployment", "/images/0/architectures/0", "/images/0/damaged");
        if (RUNS_THE_IMAGE) {
            awaitPage(cloud, "box", "from-the-image\n");
        }
    }

    private void checkMaintenance() {
        awaitPage(cloud, "built", "503 Service Unavailable\n\nThis site is down for maintenance.\n");
        cloud.command("maintenance", "built", "off");
        awaitPage(cloud, "built", "built");
    }

    private void checkSettings() {
        assertHas(List.of("192.0.2.0/24", "15400-15409"), json("network", "show"), "/closed/0", "/publicPorts/0");
        assertHas(List.of("127.0.0.1:15500", "true"), json("registry", "list"),
                "/registries/0/address", "/registries/0/options/http");
        assertHas(List.of("maven", "http://127.0.0.1:15501/maven/"), json("mirror", "list"), "/mirrors/0/kind", "/mirrors/0/url");
        assertHas(List.of("*.shops.example", "default"), json("wildcard", "list"),
                "/wildcards/0/wildcard", "/wildcards/0/project");
        assertHas(List.of("127.0.0.1", "cloud", "cloud@example.org", "Müller & Söhne"), json("mail", "show"),
                "/server/host", "/server/user", "/server/from", "/server/fromName");
        assertHas(List.of("true"), json("issuer", "policy"), "/recoveryCodes");
    }

    private JsonNode json(String... command) {
        return cloud.command(Stream.concat(Stream.of(command), Stream.of("--json")).toArray(String[]::new)).json();
    }

    private static void assertHas(List<String> values, JsonNode answer, String... pointers) {
        assertEquals(values, Stream.of(pointers).map(pointer -> answer.at(pointer).asText()).toList(), answer::toString);
    }
}
