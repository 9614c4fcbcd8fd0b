package io.lazuli.systemtest.blobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.core.util.BinaryData;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.common.sas.AccountSasPermission;
import com.azure.storage.common.sas.AccountSasResourceType;
import com.azure.storage.common.sas.AccountSasService;
import com.azure.storage.common.sas.AccountSasSignatureValues;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.systemtest.blobs.BlobRoles.Noting;
import io.lazuli.systemtest.blobs.BlobRoles.Thumbnailer;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Queue roles with the key {@code blobs}, on one node. */
@Execution(ExecutionMode.CONCURRENT)
@Tag(Area.STORAGE)
class BlobTriggerTest {

    private static final int KEPT_CHANGES = 10;

    @TempDir
    static Path files;
    @AutoClose
    private static TestCloud cloud;
    private static TriggerCloud user;
    private static String file;

    @BeforeAll
    static void start() throws IOException {
        file = Files.writeString(files.resolve("file"), "text").toString();
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1",
                "lazuli.host.role-host.jvm-options = [\"-XX:TieredStopAtLevel=1\"]",
                "lazuli.fabric.blobs { search-interval = 100 ms, max-containers = 3, max-backlog = 20 }",
                "lazuli.partition.blob-upkeep { interval = 500 ms, max-changes = " + KEPT_CHANGES + " }");
        user = TriggerCloud.through(cloud, "node-1");
    }

    @Test
    void eachUploadGetsOneThumbnailAndMetadataTriggerNothing() throws IOException {
        BlobContainerClient pictures = user.blobs().createBlobContainer("pictures");
        BlobContainerClient thumbs = user.blobs().createBlobContainer("thumbs");
        pictures.getBlobClient("in/old.png").upload(picture(0xFF0000));
        user.deploy(files, "gallery", Thumbnailer.class, "blobs = pictures/in/, concurrency = 1", "--set", "work.link="
                + user.blobs().getAccountUrl() + "?" + user.blobs().generateAccountSas(new AccountSasSignatureValues(
                        OffsetDateTime.now(ZoneOffset.UTC).plusDays(1), AccountSasPermission.parse("rwd"),
                        AccountSasService.parse("b"), AccountSasResourceType.parse("o"))));
        assertEquals(List.of("written pictures/in/old.png"), seen("gallery", "written pictures/in/old.png"));

        String odd = "in/\"grün\" <&> $1.png";
        pictures.getBlobClient("elsewhere.png").upload(picture(0));
        pictures.getBlobClient(odd).upload(picture(0x00FF00));
        pictures.getBlobClient("in/old.png").upload(picture(0x0000FF), true);
        assertEquals(2, seen("gallery", "written pictures/" + odd, "written pictures/in/old.png").size());
        assertEquals(0x00FF00, colorOf(thumbs, odd));
        assertEquals(0x0000FF, colorOf(thumbs, "in/old.png"));
        assertEquals("made", pictures.getBlobClient(odd).getProperties().getMetadata().get("thumbnail"));

        pictures.getBlobClient(odd).delete();
        assertEquals(List.of("deleted pictures/" + odd), seen("gallery", "deleted pictures/" + odd));
        assertEquals(List.of("in/old.png"), thumbs.listBlobs().stream().map(blob -> blob.getName()).toList());
        String queue = user.awaitIdle("gallery");
        assertTrue(cloud.command("status").text()
                .contains("gallery/work takes the blobs of pictures/in/. Backlog: 0 in the queue " + queue + "."));
    }

    @Test
    void aPatternFindsNewContainersForgetsDeletedOnesAndNamesItsLimit() throws IOException {
        user.deploy(files, "sites", Noting.class, "blobs = \"site-*/docs/\", isolation = node");
        user.awaitStatus("sites", status -> status.path("containers").asInt(1) == 0);
        Stream.of("other", "site-a", "site-b", "site-c").forEach(container -> user.upload(container, "docs/1", "pictures/1"));
        assertFalse(seen("sites", "written site-a/docs/1", "written site-b/docs/1", "written site-c/docs/1").stream()
                .anyMatch(note -> note.contains("other") || note.contains("pictures")));

        user.upload("site-0", "docs/1");
        Await.until("the limit is told", () -> cloud.command("status").text()
                .contains("sites/work does not get all changes of site-*/docs/: 4 containers match, but only 3 are followed"));
        user.blobs().deleteBlobContainer("site-a");
        seen("sites", "written site-0/docs/1");
        user.awaitStatus("sites", status -> !status.has("problem"));

        user.blobs().deleteBlobContainer("site-b");
        Await.until("it is made again", () -> cloud.run("blob", "put", file, "site-b/docs/2").status() == 0);
        seen("sites", "written site-b/docs/2");
    }

    @Test
    void theBacklogIsBoundedAndAllComesAgainIfTheQueueIsDeleted() throws IOException {
        List<String> names = IntStream.range(0, 130).mapToObj(i -> "blob-" + i).toList();
        List<String> all = names.stream().map(name -> "written heap/" + name).toList();
        user.upload("heap", names.toArray(String[]::new));
        user.deploy(files, "slow", Noting.class, "blobs = heap, isolation = node, instances = 0");
        JsonNode full = user.awaitStatus("slow", status -> status.path("backlog").asInt() >= 100);
        assertEquals(100, full.get("backlog").asInt(), "one page of the list fills the queue");
        assertTrue(full.get("unread").asBoolean());

        user.queues().deleteQueue(full.get("queue").asText());
        cloud.command("scale", "slow", "work=2");
        user.awaitSeen("slow", all);
    }

    @Test
    void anUploadWakesARoleAtZeroAndItsQueuesGoWithTheDeployment() throws IOException {
        user.deploy(files, "sleepy", Noting.class,
                "blobs = inbox, isolation = node, max-attempts = 1, scale { min = 0, shrink-after = 1 s }");
        Await.until("it sleeps", () -> cloud.admin().get("/deployments/sleepy").at("/roles/0/instances").asInt() == 0);
        user.upload("inbox", "bad", "good");
        seen("sleepy", "written inbox/good");
        String queue = user.awaitIdle("sleepy");
        String poison = cloud.command("queue", "poison", queue, "--json").text();
        assertTrue(poison.contains("it is bad") && poison.contains("inbox"), poison);

        cloud.command("rm", "sleepy");
        Await.until("both queues are gone", () -> !cloud.command("queue", "list").text().contains(queue));
    }

    @Test
    @Tag("long")
    void aRoleOfAProjectSeesOnlyItsOwnAccountAlsoAfterAMove() throws IOException {
        cloud.command("project", "create", "team", "--no-sandbox");
        cloud.command("blob", "put", file, "shared/theirs", "--account", "team");
        user.upload("shared", "ours");
        user.deploy(files, "mover", Noting.class, "blobs = shared, isolation = node");
        assertEquals(List.of("written shared/ours"), seen("mover", "written shared/ours"));
        String queue = user.awaitIdle("mover");

        cloud.command("project", "move", "deployment/mover", "team");
        Await.until("the blob of the team has come",
                () -> cloud.run("queue", "peek", "seen-mover", "--account", "team").text().contains("written shared/theirs"));
        Await.until("the former queue is gone", () -> !cloud.command("queue", "list").text().contains(queue));
        assertFalse(cloud.command("queue", "peek", "seen-mover", "--account", "team").text().contains("ours"));
    }

    @Test
    void aStopRepeatsNothingButARestoreAndAnExpiredCursorBringAllBlobsAgain() throws IOException {
        user.upload("papers", "one");
        user.deploy(files, "index", Noting.class, "blobs = papers, isolation = node");
        seen("index", "written papers/one");
        String queue = user.awaitIdle("index");
        cloud.command("stop", "index");
        user.upload("papers", "two");
        cloud.command("start", "index");
        assertEquals(List.of("written papers/two"), seen("index", "written papers/two"));

        String backup = files.resolve("backup").toString();
        cloud.command("backup", backup, "--account", TestCloud.ACCOUNT);
        for (String[] item : List.of(new String[] {"--container", "papers"}, new String[] {"--queue", queue})) {
            user.awaitIdle("index");
            cloud.command("restore", backup, "--account", TestCloud.ACCOUNT, item[0], item[1], "--replace");
            seen("index", "written papers/one", "written papers/two");
        }

        user.awaitIdle("index");
        cloud.command("stop", "index");
        String cursor = cloud.command("blob", "changes", "papers", "--json").json().get("cursor").asText();
        user.upload("papers", IntStream.rangeClosed(0, KEPT_CHANGES).mapToObj(i -> "more-" + i).toArray(String[]::new));
        Await.until("cursors have expired", () -> cloud.run("blob", "changes", "papers", "--cursor", cursor).status() != 0);
        cloud.command("start", "index");
        seen("index", "written papers/one", "written papers/more-0");
    }

    private static List<String> seen(String deployment, String... wanted) {
        return user.awaitSeen(deployment, List.of(wanted));
    }

    private static BinaryData picture(int color) throws IOException {
        BufferedImage image = new BufferedImage(64, 64, BufferedImage.TYPE_INT_RGB);
        IntStream.range(0, 64 * 64).forEach(pixel -> image.setRGB(pixel % 64, pixel / 64, color));
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(image, "png", png);
        return BinaryData.fromBytes(png.toByteArray());
    }

    private static int colorOf(BlobContainerClient thumbs, String name) throws IOException {
        BufferedImage thumbnail = ImageIO.read(thumbs.getBlobClient(name).downloadContent().toStream());
        assertEquals(8, thumbnail.getWidth());
        return thumbnail.getRGB(4, 4) & 0xFFFFFF;
    }
}
