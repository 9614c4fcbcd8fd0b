package io.lazuli.systemtest.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.identity.UserApi;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.systemtest.access.Person;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code lazuli sync} and its commands, as their users meet them. */
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Area.PROMISES)
class SyncCommandsTest {

    private static final String TOKEN = "the-token-of-the-administrator";

    @AutoClose
    private static TestCloud cloud;

    @TempDir
    Path home;

    private Path a;
    private Path b;
    private Person owner;

    @BeforeAll
    static void start() {
        cloud = TestCloud.start(1, "lazuli.admin.token = " + TOKEN, "lazuli.store.max-groups = 1");
    }

    @BeforeEach
    void nameFolders() {
        a = home.resolve("a");
        b = home.resolve("b");
        owner = new Person(home, List.of("--endpoint=" + cloud.adminEndpoint("node-1"), "--token=" + TOKEN));
    }

    @Test
    void foldersBecomeTheSameAfterADryRunHasChangedNothing() throws IOException {
        write(a, "in/one.txt", "1");
        assertTrue(owner.text("sync", a.toString(), "status", "--once").contains("Uploaded in/one.txt"));
        assertTrue(owner.text("sync", b.toString(), "status", "--dry-run").contains("Would download in/one.txt"));
        assertFalse(Files.exists(b));
        write(a, "two.txt", "2");
        owner.text("sync", a.toString(), "--once");
        Path part = home.resolve("part");
        owner.text("sync", b.toString(), "status", part.toString(), "status/in", "--once");
        assertEquals("2", Files.readString(b.resolve("two.txt")));
        assertEquals("1", Files.readString(part.resolve("one.txt")));
        owner.text("sync", "forget", part.toString());
        assertEquals(List.of(2, 2), owner.run("sync", "status", "--json").json().get("folders").valueStream()
                .map(folder -> folder.get("files").asInt()).toList());
        assertRefused(2, "overlaps", owner.run("sync", a.toString(), "status", a.resolve("in").toString(), "other"));
        assertRefused(2, "for a container share/", owner.run("sync", a.toString(), "--once", "share", "x"));
        assertRefused(1, "another cloud", new Person(home, List.of("--data=" + home)).run("sync", a.toString(), "--once"));
    }

    @Test
    void aLinkToAFolderReachesOnlyThatAndIsNeverShown() throws IOException {
        write(a, "shared/one.txt", "1");
        write(a, "private.txt", "2");
        owner.text("sync", a.toString(), "links/below", "--once");
        assertEquals("2", fetch(owner.text("sync", "share", a.resolve("private.txt").toString())));
        Person guest = new Person(home.resolve("guest"), List.of("--data=" + home));
        String reading = owner.text("sync", "share", a.resolve("shared").toString()).strip();
        guest.text("sync", b.toString(), reading, "--once", "--only", "down");
        assertEquals("1", Files.readString(b.resolve("one.txt")));
        assertFalse(Files.exists(b.resolve("private.txt")));
        guest.text("sync", b.toString(), "--once");
        assertRefused(2, "--via",
                guest.run("sync", b.toString(), reading.replace("http:", "https:"), "--via=http://127.0.0.1:1"));
        assertRefused(1, "leads elsewhere", guest.run("sync", "unit", b.toString(), reading.replace("/shared?", "/other?")));

        String writing = owner.text("sync", "share", a.resolve("shared").toString(), "--write").strip();
        Files.move(b.resolve("one.txt"), b.resolve("moved.txt"));
        assertTrue(guest.text("sync", b.toString(), writing, "--once").contains("Copied one.txt to moved.txt"));
        assertTrue(owner.text("sync", a.toString(), "--once").contains("Renamed shared/one.txt to shared/moved.txt here"));
        String unit = guest.text("sync", "unit", b.toString(), writing, "--for", "systemd");
        Path kept = Path.of(unit.split("\"file:")[1].split("\"")[0]);
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(kept)));
        guest.text("sync", b.toString(), "file:" + kept, "--once");
        Output beyond = guest.run("sync", home.resolve("c").toString(), writing.replace("/shared?", "/other?"), "--once");
        assertRefused(1, "AuthenticationFailed", beyond);
        String signature = writing.substring(writing.indexOf("sig=") + 4);
        assertFalse((unit + beyond + guest.run("sync", "status") + guest.run("sync", "forget", "b", writing))
                .contains(signature));
        assertRefused(1, "holds no token", owner.run("sync", "unit", a.toString()));
    }

    @Test
    void versionsAreListedAndComeBackAsOfATime() throws IOException {
        write(a, "gone before.txt", "0");
        write(a, "in/changed.txt", "first");
        write(a, "in/deleted.txt", "kept");
        owner.text("sync", a.toString(), "versions", "--once");
        Files.delete(a.resolve("gone before.txt"));
        owner.text("sync", a.toString(), "--once");
        Instant then = Instant.ofEpochMilli(versions("gone before.txt").getFirst().get("replacedAtMillis").asLong()).plusNanos(1);
        Files.setLastModifiedTime(a.resolve("in/deleted.txt"), FileTime.fromMillis(1_000));
        owner.text("sync", a.toString(), "--once");
        write(a, "in/changed.txt", "the second");
        write(a, "later.txt", "stays");
        Files.delete(a.resolve("in/deleted.txt"));
        owner.text("sync", a.toString(), "--once");
        assertTrue(owner.text("sync", "restore", a.resolve("in").toString()).contains("in/deleted.txt (deleted)"));
        assertTrue(owner.text("sync", "restore", a.toString(), "--at", then.toString()).contains("Restored 2 files."));
        owner.text("sync", a.toString(), "--once");
        assertEquals("first kept stays",
                read(a, "in/changed.txt") + " " + read(a, "in/deleted.txt") + " " + read(a, "later.txt"));
        assertFalse(Files.exists(a.resolve("gone before.txt")));
        String second = versions("in/changed.txt").get(1).get("id").asText();
        owner.text("sync", "restore", a.resolve("in/changed.txt").toString(), "--id", second);
        owner.text("sync", a.toString(), "--once");
        assertEquals("the second", read(a, "in/changed.txt"));
    }

    @Test
    void aRenamedFileIsRenamedElsewhereAndKeepsItsVersions() throws IOException {
        write(a, "in/draft.txt", "of another file");
        owner.text("sync", a.toString(), "renames/below", "--once");
        Files.delete(a.resolve("in/draft.txt"));
        owner.text("sync", a.toString(), "--once");
        for (String text : List.of("first", "the second")) {
            write(a, "in/draft.txt", text);
            owner.text("sync", a.toString(), "--once");
        }
        owner.text("sync", b.toString(), "renames/below", "--once");
        Files.move(a.resolve("in/draft.txt"), a.resolve("in/100% done.md"));
        owner.text("sync", a.toString(), "--once");
        Files.move(a.resolve("in"), a.resolve("out"));
        owner.text("sync", a.toString(), "--once");
        String told = owner.text("sync", b.toString(), "--once");
        assertTrue(told.contains("Renamed in/draft.txt to out/100% done.md here") && !told.contains("Downloaded"), told);

        List<JsonNode> versions = versions("out/100% done.md");
        assertEquals(List.of("in/draft.txt", "in/draft.txt", "in/100% done.md", ""),
                versions.stream().map(version -> version.path("earlierPath").asText()).toList());
        assertTrue(owner.text("sync", "restore", a.resolve("out").toString()).contains("  as in/draft.txt"));
        Instant then = Instant.ofEpochMilli(versions.getFirst().get("replacedAtMillis").asLong() - 1);
        owner.text("sync", "restore", a.resolve("out").toString(), "--at", then.toString());
        owner.text("sync", b.toString(), "--once");
        assertEquals("first", read(b, "out/100% done.md"));
        owner.text("sync", "restore", a.resolve("out/100% done.md").toString(), "--id", versions.get(1).get("id").asText());
        owner.text("sync", b.toString(), "--once");
        assertEquals("the second", read(b, "out/100% done.md"));
        assertFalse(Files.exists(b.resolve("in")));
    }

    @Test
    void aQuestionEndsARunAndNamesItsAnswers() throws IOException {
        for (int i = 0; i < 3; i++) {
            write(a, "in/" + i, "text " + i);
        }
        owner.text("sync", a.toString(), "questions", "--once");
        DurableFiles.deleteTree(a);
        assertRefused(5, "--answer merge", owner.run("sync", a.toString(), "--once"));
        assertEquals("missing", state(owner));
        owner.text("sync", a.toString(), "--once", "--answer", "merge");
        DurableFiles.deleteTree(a.resolve("in"));
        assertRefused(5, "--answer delete", owner.run("sync", a.toString(), "--max-deletions", "2"));
        assertEquals("question", state(owner));
        Thread service = Thread.startVirtualThread(() -> owner.run("sync", a.toString(), "--wait-for-answers"));
        Await.until("the answer is taken", () -> owner.run("sync", "answer", a.toString(), "merge").status() == 0);
        Await.until("the files are back", () -> Files.exists(a.resolve("in/2")) && state(owner).equals("in-sync"));
        service.interrupt();
        Await.until("it has stopped", () -> !service.isAlive() && state(owner).equals("stopped"));
    }

    @Test
    void anOperatorSyncsThroughTheManagementApi() throws IOException {
        String token = cloud.command("token", "create", "operator", "--role", "operator", "--json").json().get("secret").asText();
        Person operator = new Person(home, List.of(owner.cloud().getFirst(), "--token=" + token));
        write(a, "one.txt", "1");
        operator.text("sync", a.toString(), "operated", "--once");
        Files.move(a.resolve("one.txt"), a.resolve("moved.txt"));
        assertTrue(operator.text("sync", a.toString(), "--once").contains("Copied one.txt to moved.txt"));
        assertEquals("1", fetch(operator.text("sync", "share", a.resolve("moved.txt").toString())));
    }

    /** It is last, because it moves the cloud's time. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aUserWithOnlyADataRoleSyncsBeyondTheLifeOfAToken() throws IOException {
        write(a, "one.txt", "1");
        owner.text("sync", a.toString(), "of-ann", "--once");
        cloud.admin().call(UserApi.CREATE_USER,
                new UserApi.CreateUser("ann", new UserApi.NewUser("", "", List.of(), false, Person.PASSWORD)));
        Person ann = new Person(home.resolve("ann"), List.of(owner.cloud().getFirst()));
        ann.signIn("ann");
        assertRefused(1, "lazuli grant user/ann blob-data-contributor", ann.run("sync", b.toString(), "of-ann", "--once"));
        String account = "account/" + Cloud.ACCOUNT;
        cloud.command("grant", "user/ann", "blob-data-contributor", "--scope", account + "/container/of-ann");
        ann.text("sync", b.toString(), "of-ann", "--once");
        Files.move(b.resolve("one.txt"), b.resolve("moved.txt"));
        assertTrue(ann.text("sync", b.toString(), "--once").contains("Copied one.txt to moved.txt"));
        assertRefused(1, "blob-delegator", ann.run("sync", "share", b.resolve("moved.txt").toString()));
        cloud.command("grant", "user/ann", "blob-delegator", "--scope", account);
        assertEquals("1", fetch(ann.text("sync", "share", b.resolve("moved.txt").toString())));

        Thread watch = Thread.startVirtualThread(() -> ann.run("sync", b.toString()));
        Await.until("it watches", () -> state(ann).equals("in-sync"));
        String login = Files.readString(ann.loginFile());
        cloud.advance(Duration.ofHours(2));
        write(b, "later.txt", "2");
        Await.until("it has arrived", () -> ann.run("sync", "status", "--json").json()
                .at("/folders/0/files").asInt() == 2);
        assertNotEquals(login, Files.readString(ann.loginFile()));
        watch.interrupt();
        Await.until("it has stopped", () -> !watch.isAlive());
        assertTrue(ann.text("whoami").contains("user/ann"));
    }

    private List<JsonNode> versions(String name) {
        return owner.text("sync", "restore", a.resolve(name).toString(), "--json").lines().map(ApiJson::tree).toList();
    }

    private static String state(Person person) {
        return person.run("sync", "status", "--json").json().at("/folders/0/state").asText();
    }

    private static String fetch(String link) throws IOException {
        try (InputStream in = URI.create(link.strip()).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void write(Path folder, String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    private static String read(Path folder, String name) throws IOException {
        return Files.readString(folder.resolve(name));
    }

    private static void assertRefused(int status, String words, Output output) {
        assertEquals(status, output.status(), output.toString());
        assertTrue(output.error().contains(words), output.error());
    }
}
