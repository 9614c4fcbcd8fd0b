package io.lazuli.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import io.lazuli.cluster.joining.JoinCheck;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Invalid;
import org.apache.pekko.cluster.Valid;
import org.apache.pekko.cluster.typed.Cluster;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All tests share one cloud of three nodes, and each finds it whole. */
@Tag(Area.STORE)
class TestCloudTest {

    /** Too large for a row, so its bytes go to the chunk store. */
    private static final String BLOB = "the bytes of a blob ".repeat(5_000);

    @AutoClose
    private static TestCloud cloud;

    @BeforeAll
    static void start() {
        cloud = TestCloud.start(3, "lazuli.admin.token = the-token-of-this-test");
    }

    @BeforeEach
    void awaitWhole() {
        cloud.awaitWhole();
    }

    @Test
    void theMajorityGoesOnWithoutALeaderThatIsCutOffAndTakesItBack(@TempDir Path files) throws IOException {
        String blob = Files.writeString(files.resolve("blob"), BLOB).toString();
        cloud.command("queue", "create", "cut");
        cloud.command("queue", "put", "cut", "before");
        String leader = cloud.leaderOf(0);
        ActorSystem<?> firstLife = cloud.system(leader);

        cloud.cutOff(leader);
        assertNotEquals(leader, cloud.leaderOf(0));
        Await.until("the others have removed it", () -> cloud.nodeIds().stream().filter(node -> !node.equals(leader))
                .allMatch(node -> Cluster.get(cloud.system(node)).state().members().size() == 2));
        cloud.command("queue", "put", "cut", "meanwhile");
        cloud.command("blob", "put", blob, "cut/blob");
        assertFalse(hasBytesOfBlob(leader), "bytes have reached the node that is cut off");

        cloud.heal(leader);
        cloud.awaitWhole();
        assertNotSame(firstLife, cloud.system(leader));
        assertEquals("before\nmeanwhile\n", cloud.command("queue", "get", "cut", "--count", "2").text());
        Await.until("it has fetched the bytes", () -> hasBytesOfBlob(leader));
    }

    private static boolean hasBytesOfBlob(String node) {
        try (Stream<Path> files = Files.walk(cloud.data().resolve(node).resolve("chunks"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(BLOB.substring(0, 100))) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aNodeThatWasStoppedOrKilledComesBackWithItsData() {
        cloud.command("queue", "create", "restart");
        cloud.stop("node-2");
        cloud.command("queue", "put", "restart", "without node-2");
        cloud.start("node-2");
        cloud.awaitWhole();
        cloud.kill("node-1");
        cloud.command("queue", "put", "restart", "without node-1");
        cloud.start("node-1");
        assertEquals("without node-2\nwithout node-1\n", cloud.command("queue", "get", "restart", "--count", "2").text());
        assertEquals(200, cloud.http("node-1", "GET", "/api/v1/queues", "").statusCode());
    }

    @Test
    void aHiddenMessageReappearsWhenTheClockIsAdvanced() {
        cloud.command("queue", "create", "hidden");
        cloud.command("queue", "put", "hidden", "hello");
        assertEquals("hello\n", cloud.command("queue", "get", "hidden", "--visibility-timeout", "600").text());
        cloud.advance(Duration.ofMinutes(5));
        assertEquals("", cloud.command("queue", "peek", "hidden").text().strip());
        cloud.advance(Duration.ofMinutes(6));
        assertTrue(cloud.command("queue", "peek", "hidden").text().contains("hello"));
    }

    @Test
    void allNodesServeWhenTheClockHasPassedTheirLeases() {
        cloud.advance(Duration.ofMinutes(1));
        cloud.nodeIds().forEach(node -> assertTrue(cloud.admin(node).readiness().serves(), node));
    }

    @Test
    void twoCloudsInOneJvmHaveTheirOwnFormatLevels() {
        int highest = FormatLevel.UNDERSTOOD.highest();
        try (TestCloud other = TestCloud.start(1)) {
            other.formatLevel("node-1").learn(highest + 1);
            assertEquals(highest + 1, other.formatLevel("node-1").current());
            cloud.nodeIds().forEach(node -> assertEquals(highest, cloud.formatLevel(node).current()));

            Config newcomer = cloud.system("node-2").settings().config();
            assertEquals(Valid.getInstance(), new JoinCheck().check(newcomer, cloud.system("node-1").settings().config()));
            assertInstanceOf(Invalid.class, new JoinCheck().check(newcomer, other.system("node-1").settings().config()));
        }
    }
}
