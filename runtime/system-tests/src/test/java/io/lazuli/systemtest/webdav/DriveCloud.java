package io.lazuli.systemtest.webdav;

import static io.lazuli.kernel.Blocking.await;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobDraft;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.partition.blob.BlobLimits;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.LeaseState;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Fixture;
import java.util.List;
import java.util.Map;

/** The one cloud of the tests of WebDAV that need no other. It ends with the last of them. */
@Fixture(Fixture.Scope.JVM)
final class DriveCloud implements Service, AutoCloseable {

    /** Its classes take turns. */
    static final String LOCK = "the cloud of the drives";
    static final String ACCOUNT = Cloud.ACCOUNT;

    final TestCloud cloud = TestCloud.startWith(() -> List.of(this), 1, "lazuli.store.max-groups = 1");
    /** May write in the whole account, and stands at its address. */
    final Dav ann = Dav.ofNewUser(cloud, "ann", "blob-data-contributor", "account/" + ACCOUNT).at(ACCOUNT + "/");
    final Dav bob = Dav.ofNewUser(cloud, "bob", "blob-data-contributor", "account/" + ACCOUNT).at(ACCOUNT + "/");
    private volatile ServiceContext node;

    @Override
    public Descriptor describe() {
        return Descriptor.named("spectator");
    }

    @Override
    public void start(ServiceContext context) {
        node = context;
    }

    ServiceContext node() {
        return node;
    }

    BlobService blobs() {
        return node.require(Partitions.Services.class).blobs();
    }

    BlobState blob(String container, String name) {
        return await(blobs().find(ACCOUNT, container, new BlobTarget(name))).orElseThrow();
    }

    /** Writes a blob as an SDK does. */
    void put(String container, String name, String content, Map<String, String> metadata) {
        await(blobs().change(ACCOUNT, container, new BlobCommand.PutBlockBlob(name,
                new BlobDraft(BlobHeaders.NONE, metadata, null, null, null, false),
                new NewContent.Inline(content.getBytes(UTF_8)), BlobConditions.NONE, await(blobs().rules(ACCOUNT)))));
    }

    void lease(String container, String name, BlobCommand.LeaseAction action, String id) {
        await(blobs().change(ACCOUNT, container, new BlobCommand.Lease(
                name, action, id, BlobLimits.INFINITE_LEASE_SECONDS, 0, new BlobConditions(null, null, null, null, null, id))));
    }

    boolean isLeased(String container, String name) {
        return blob(container, name).lease().phase(node.clock().epochMillis()) == LeaseState.Phase.LEASED;
    }

    @Override
    public void close() {
        cloud.close();
    }
}
