package io.lazuli.systemtest.volumes;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.node.recover.RecoverCommand;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.volume.snapshot.SnapshotReader;
import io.lazuli.volume.store.VolumePacks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A volume in backups, removals and a recovery. Its program adds an x at each start. Each test goes on from the one before. */
@EnabledOnOs(OS.LINUX)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Area.SNAPSHOTS)
class VolumeBackupTest {

    private static final String NODE = "node-1";
    private static final String NAME = "wiki/work/0/data";
    private static final int NOISE_BYTES = 3_000_000;
    private static final byte[] ATTRIBUTE = {0, '\n', -1};

    @TempDir
    private static Path program;
    @TempDir
    private static Path backups;
    private static TestCloud cloud;
    private static ServiceContext node;

    private static final class Probe implements Service {

        @Override
        public Descriptor describe() {
            return Descriptor.named("probe");
        }

        @Override
        public void start(ServiceContext context) {
            node = context;
        }
    }

    @BeforeAll
    static void start() throws IOException {
        Files.writeString(program.resolve("service.conf"), "roles.work { kind = worker, command = [sh, run.sh] }");
        Files.writeString(program.resolve("run.sh"), "[ -e data/noise ] || head -c " + NOISE_BYTES
                + " /dev/urandom > data/noise\nprintf x >> data/starts\nexec sleep 3600\n");
        cloud = TestCloud.startWith(() -> List.of(new Probe()), 1);
        cloud.command("project", "create", "red", "--no-sandbox");
        deploy();
    }

    @AfterAll
    static void stop() {
        cloud.close();
    }

    @Test
    @Order(1)
    void aSecondBackupSendsOnlyNewPacks() throws IOException {
        awaitStarts(1);
        Files.setAttribute(fileOf("noise"), "user:oc.id", ATTRIBUTE);
        Files.setAttribute(fileOf("noise"), "user:empty\n=", new byte[0]);
        stopAfterStarts(1);
        assertTrue(backUp() > NOISE_BYTES);
        cloud.command("start", "wiki");
        stopAfterStarts(2);
        assertTrue(backUp() < NOISE_BYTES / 10);
        cloud.command("backup", "verify", backups.toString());
    }

    @Test
    @Order(2)
    void aRemovedVolumeComesBackWithItsNameInItsProject() {
        assertHas("kept for a week, and then deleted: " + NAME, cloud.command("rm", "wiki", "--yes").text());
        assertNotEquals(0, volume().retention().expiresAtMillis());
        assertHas("keeps the name", cloud.run("deploy", program.toString(), "--name", "wiki", "--project", "red").error());
        assertHas("the cloud has volume " + NAME, cloud.run("restore", backups.toString(), "--deployment", "wiki").error());
        deploy();
        awaitStarts(3);
        assertEquals(Volume.Retention.KEPT, volume().retention());
    }

    @Test
    @Order(3)
    void aReplacedVolumeIsKept() {
        String formerId = volume().id();
        assertHas("replaced-", restore("--replace"));
        assertEquals("xx", startsIn(volume(), volume().newest().orElseThrow()));
        Await.until("its last writes are stored", () -> volumes().stream().filter(one -> one.id().equals(formerId))
                .anyMatch(one -> startsIn(one, one.history().snapshots().getLast()).equals("xxx")));
        volumes().forEach(one -> assertEquals(Volume.Retention.KEPT, one.retention()));
        assertHas(NAME + " was LEFT OUT", restore("--replace", "--except", "volume:" + NAME));
    }

    @Test
    @Order(4)
    void keptVolumesMoveWithTheirNameAndOnlyAPurgeDeletesThem() {
        assertHas("kept until you delete them", cloud.command("rm", "wiki", "--keep-state").text());
        assertEquals(Volume.Retention.KEPT, volume().retention());
        cloud.command("project", "move", "deployment/wiki", "red");
        assertEquals("red", volume().owner().project());
        assertHas("still owns", cloud.run("project", "rm", "red").error());
        assertHas("volumes are deleted", cloud.command("rm", "wiki", "--purge", "--yes").text());
        assertEquals(List.of(), volumes());
    }

    @Test
    @Order(5)
    void aProgramGoesOnFromARestoredVolume() throws IOException {
        assertHas(NAME + " has its state of", restore());
        assertEquals(VolumeHome.NONE, volume().home());
        cloud.command("start", "wiki");
        awaitStarts(3);
        assertEquals(NOISE_BYTES, Files.size(fileOf("noise")));
    }

    @Test
    @Order(6)
    void aRestoredVolumeHasItsExtendedAttributesAndItsFilesCanBeFetched(@TempDir Path fetched) throws IOException {
        assertArrayEquals(ATTRIBUTE, (byte[]) Files.getAttribute(fileOf("noise"), "user:oc.id"));

        cloud.command("volume", "get", "wiki", "--to", fetched.toString());
        assertEquals(NOISE_BYTES, Files.size(fetched.resolve("noise")));
    }

    @Test
    @Order(7)
    void statusAndMetricsTellOfAVolumeThatIsNearlyFull() throws IOException {
        stopAfterStarts(3);
        assertHas(NAME + " is nearly full", cloud.run("status").text());
        List<String> alerted = Pattern.compile("lazuli_volume_\\w+")
                .matcher(Files.readString(Path.of("../../conf/monitoring/alerts.yml"))).results()
                .map(one -> one.group()).toList();
        Await.until("all are there", () -> alerted.stream().allMatch(cloud.http(NODE, "GET", "/metrics", "").body()::contains));
    }

    @Test
    @Order(8)
    void aRecoveryKeepsWhatIsInNoSnapshot(@TempDir Path other) throws IOException {
        Path starts = fileOf("starts");
        Path old = cloud.data().resolve(NODE);
        cloud.stop(NODE);
        Files.writeString(starts, "x", StandardOpenOption.APPEND);
        assertHas(NAME + ": taken", recover("--from", old.toString(), "--to", other.resolve("new").toString(), "--confirm"));
        Files.move(old.resolve("volumes"), other.resolve("volumes"));
        assertHas(NAME + ": ITS DIRECTORY IS LOST", recover("--from", old.toString()));

        Files.move(old, other.resolve("old"));
        Files.move(other.resolve("new").resolve(NODE), old);
        Files.writeString(old.resolve("node.conf"),
                Files.readString(other.resolve("old/node.conf")) + "include \"cloud.conf\"\n");
        cloud.up();
        cloud.command("start", "wiki");
        stopAfterStarts(5);
    }

    private static String recover(String... arguments) {
        StringWriter report = new StringWriter();
        assertEquals(0, new picocli.CommandLine(new RecoverCommand()).setOut(new PrintWriter(report)).execute(arguments));
        return report.toString();
    }

    private static void deploy() {
        cloud.command("deploy", program.toString(), "--name", "wiki", "--volume", "data,size=3MiB");
    }

    private static long backUp() {
        return cloud.command("backup", backups.toString(), "--json").json().findPath("readBytes").asLong();
    }

    private static String restore(String... more) {
        return cloud.command(Stream.concat(Stream.of("restore", backups.toString(), "--deployment", "wiki"), Stream.of(more))
                .toArray(String[]::new)).text();
    }

    private static void awaitStarts(int count) {
        Await.until("it has started", () -> !volumes().isEmpty() && fileOf("starts").toFile().length() == count);
    }

    private static void stopAfterStarts(int count) {
        awaitStarts(count);
        cloud.command("stop", "wiki");
        Await.until("that is stored", () -> volume().newest().filter(last -> last.root().lengthBytes() == NOISE_BYTES + count)
                .isPresent());
    }

    private static Path fileOf(String name) {
        return cloud.data().resolve(Path.of(NODE, "volumes", volume().id(), "data", name));
    }

    private static String startsIn(Volume volume, Snapshot snapshot) {
        try (ByteArrayOutputStream bytes = new ByteArrayOutputStream()) {
            new SnapshotReader(node.require(VolumePacks.class).of(volume.id()), snapshot.root()).copyFile("starts", bytes);
            return bytes.toString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Volume> volumes() {
        return node.require(VolumeCatalog.class).all().stream().filter(one -> !one.isDeleted()).toList();
    }

    private static Volume volume() {
        return volumes().stream().filter(one -> one.fullName().equals(NAME)).findAny().orElseThrow();
    }

    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }
}
