package io.lazuli.systemtest.webdav;

import static io.lazuli.kernel.Blocking.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.ContainerCommand;
import io.lazuli.storage.partition.blob.LeaseState;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Locks, and the leases that they hold. */
@ExtendWith(Fixtures.class)
@ResourceLock(DriveCloud.LOCK)
@Tag(Area.STORAGE)
class WebDavLocksTest {

    private static final String FOREIGN_LEASE = "11111111-2222-3333-4444-555555555555";

    @Test
    void aLockBelongsToItsUserAndOnlyAnOwnerOfTheDataEndsIt(DriveCloud shared) {
        String token = shared.ann.inNew("mine").lock("a.txt", "Timeout", "Second-99999999");
        Dav bob = shared.bob.at("mine/");
        assertTrue(Long.parseLong(bob.property("a.txt", "timeout").substring("Second-".length())) <= 86_400);
        bob.expect(423, "PUT", "a.txt", "", "If", "(" + token + ")");
        bob.expect(412, "LOCK", "a.txt", "", "If", "(" + token + ")");
        bob.expect(403, "UNLOCK", "a.txt", "", "Lock-Token", token);

        Dav.ofNewUser(shared.cloud, "boss", "blob-data-owner", "account/" + DriveCloud.ACCOUNT).at(bob.base())
                .expect(204, "UNLOCK", "a.txt", "", "Lock-Token", token);
        assertFalse(shared.isLeased("mine", "a.txt"));
        bob.expect(204, "PUT", "a.txt", "free");
    }

    @Test
    void aLockEndsWithItsLeaseWhenItsTimeIsOver(DriveCloud shared) {
        Dav dav = shared.ann.inNew("brief");
        String token = dav.lock("a.txt");
        assertTrue(shared.isLeased("brief", "a.txt"));
        dav.send("LOCK", "a.txt", "", "If", "(" + token + ")", "Timeout", "Second-1");
        Await.until("the lease is gone", () -> !shared.isLeased("brief", "a.txt"));
        dav.expect(412, "PUT", "a.txt", "late", "If", "(" + token + ")");
        shared.bob.at("brief/").expect(204, "PUT", "a.txt", "free");
    }

    @Test
    void aForeignLeaseLocksAFileAndOneThatALockHasLeftDoesNot(DriveCloud shared) {
        Dav dav = shared.ann.inNew("leased").inNew("dir");
        dav.create("held", "one");
        dav.create("free", "two");
        shared.lease("leased", "dir/held", BlobCommand.LeaseAction.ACQUIRE, FOREIGN_LEASE);
        dav.expect(423, "PUT", "held", "");
        dav.expect(423, "LOCK", "held", Dav.lockInfo("exclusive"));
        dav.expect(423, "LOCK", "held", Dav.lockInfo("shared"));
        assertEquals("", dav.property("held", "lockdiscovery"));
        dav.transfer(423, "COPY", "free", "held");
        dav.transfer(423, "MOVE", "", "/" + DriveCloud.ACCOUNT + "/leased/moved/");
        assertEquals(List.of("HTTP/1.1 423 Locked"), Dav.texts(dav.expect(207, "DELETE", "", "").body(), "status"));
        assertEquals(List.of("held"), dav.list(""));

        shared.lease("leased", "dir/held", BlobCommand.LeaseAction.RELEASE, FOREIGN_LEASE);
        shared.lease("leased", "dir/held", BlobCommand.LeaseAction.ACQUIRE,
                LeaseState.LOCK_ID_PREFIX + FOREIGN_LEASE.substring(LeaseState.LOCK_ID_PREFIX.length()));
        dav.expect(204, "PUT", "held", "free");
    }

    @Test
    void aLockOfAFolderCoversItsMembersAsDeepAsAsked(DriveCloud shared) {
        Dav dav = shared.ann.inNew("deep").inNew("dir");
        dav.create("old", "");
        String shallow = dav.lock("", "Depth", "0");
        dav.expect(204, "PUT", "old", "changed");
        dav.expect(423, "PUT", "new", "");
        dav.expect(423, "DELETE", "old", "");
        dav.expect(201, "PUT", "new", "", "If", "<" + dav.base() + "> (" + shallow + ")");
        dav.expect(204, "UNLOCK", "", "", "Lock-Token", shallow);

        String member = dav.lock("old");
        dav.expect(423, "LOCK", "", Dav.lockInfo("shared"));
        dav.expect(204, "DELETE", "old", "", "If", "(" + member + ")");
        String deep = dav.lock("");
        dav.expect(423, "PUT", "new", "");
        dav.expect(204, "DELETE", "", "", "If", "(" + deep + ")");
        dav.expect(201, "MKCOL", "", "");
    }

    @Test
    void locksGoWithTheirContainerAndAreNotRestored(DriveCloud shared, @TempDir Path backups) {
        shared.cloud.command("account", "create", "saved");
        Dav dav = Dav.ofNewUser(shared.cloud, "sue", "blob-data-contributor", "account/saved").at("saved/").inNew("box");
        dav.lock("a.txt");
        shared.cloud.command("backup", backups.toString(), "--account", "saved");
        shared.cloud.command("restore", backups.toString(), "--account", "saved", "--as", "restored");
        assertEquals(LeaseState.NONE,
                await(shared.blobs().find("restored", "box", new BlobTarget("a.txt"))).orElseThrow().lease());

        await(shared.blobs().changeContainer("saved", "box", new ContainerCommand.Delete(BlobConditions.NONE, 0)));
        Await.until("the name is free", () -> dav.send("MKCOL", "", "").statusCode() == 201);
        dav.create("a.txt", "free");
    }

    @Test
    void aLockOutlivesItsNodeAndEndsInTimeWithoutIt(@TempDir Path files) throws IOException {
        try (TestCloud cloud = TestCloud.start(3, "lazuli.store.max-groups = 1")) {
            Dav first = Dav.ofNewUser(cloud, "ann", "blob-data-contributor", "account/" + Cloud.ACCOUNT)
                    .at(Cloud.ACCOUNT + "/").inNew("docs");
            List<Dav> nodes = cloud.nodeIds().stream()
                    .map(node -> first.at(cloud.webDavEndpoint(node) + "/" + Cloud.ACCOUNT + "/docs/")).toList();
            first.create("raced", "");
            assertEquals(1, nodes.stream().map(dav -> CompletableFuture.supplyAsync(
                            () -> dav.send("LOCK", "raced", Dav.lockInfo("exclusive")).statusCode(), Thread::startVirtualThread))
                    .toList().stream().filter(status -> status.join() == 200).count());

            String token = nodes.get(2).lock("plan.odt", "Timeout", "Second-1800");
            cloud.kill("node-3");
            Dav other = nodes.get(1);
            Await.until("the owner saves",
                    () -> other.send("PUT", "plan.odt", "saved", "If", "(" + token + ")").statusCode() == 204);
            other.expect(423, "PUT", "plan.odt", "without the token");
            String[] put = {"blob", "put", Files.writeString(files.resolve("sdk"), "sdk").toString(), "docs/plan.odt"};
            cloud.advance(Duration.ofMinutes(10));
            Await.until("the blob port names the lease", () -> cloud.run(put).error().toLowerCase(Locale.ROOT).contains("lease"));
            assertEquals("saved", other.read("plan.odt"));

            cloud.advance(Duration.ofMinutes(21));
            Await.until("the blob is free", () -> cloud.run(put).status() == 0);
        }
    }
}
