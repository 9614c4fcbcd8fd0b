package io.lazuli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.backup.Entry;
import io.lazuli.backup.remote.Connection;
import io.lazuli.backup.remote.Operation;
import io.lazuli.backup.remote.RemoteCloud;
import io.lazuli.backup.remote.TransferServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RemoteCloudTest extends RepositoryFixture {

    /** Dies during the first call of one operation, and stays silent. */
    private final class Node implements Connection {

        private final TransferServer server;
        private Operation fatal;
        private boolean servesFatalCall;
        private volatile boolean isDead;

        Node(MemoryCloud behind) {
            server = new TransferServer(behind, behind, ticker::nanos);
        }

        @Override
        public byte[] call(Operation operation, InputStream body, long lengthBytes) throws IOException {
            byte[] request = body.readAllBytes();
            assertEquals(lengthBytes, request.length);
            if (!isDead && operation != fatal) {
                return server.serve(operation, new ByteArrayInputStream(request));
            }
            if (!isDead && servesFatalCall) {
                server.serve(operation, new ByteArrayInputStream(request));
            }
            isDead = true;
            throw new IOException("the node does not answer");
        }
    }

    @Test
    void allThatACloudHasComesBackThroughNodes() {
        List<Entry> photos = new ArrayList<>(photos());
        photos.add(blob("film", cloud.content(bytes(Pieces.PART_BYTES + 1))));
        setPhotos(photos);
        MemoryCloud target = empty();

        backup(new RemoteCloud(List.of(new Node(cloud))), destination);
        new RestoreOptions().into(new RemoteCloud(List.of(new Node(target))));

        assertEquals(cloud.data(), target.data());
        assertEquals(0, cloud.openCheckpoints.get());
        assertRefused("queue shop/jobs", () -> new RestoreOptions().into(new RemoteCloud(List.of(new Node(target)))));
    }

    @Test
    void aBackupGoesOnWithACheckpointOfTheNextNode() {
        for (Operation operation : List.of(Operation.CHECKPOINT, Operation.ITEMS, Operation.ENTRIES, Operation.READ)) {
            AtomicInteger checkpoints = new AtomicInteger();
            cloud.before = call -> checkpoints.addAndGet(call.equals("checkpoint") ? 1 : 0);
            MemoryDestination place = new MemoryDestination(ticker);
            Node first = new Node(cloud);
            first.fatal = operation;
            first.servesFatalCall = true;

            backup(new RemoteCloud(List.of(first, new Node(cloud))), place);

            assertEquals(2, checkpoints.get(), operation.name());
            assertEquals(cloud.data(), restored(place, null), operation.name());
        }
    }

    @Test
    void onlyABackupOfAccountsGoesWithoutSnapshotsOfVolumes() {
        AtomicInteger withoutSnapshots = new AtomicInteger();
        cloud.before = call -> withoutSnapshots.addAndGet(call.equals("accounts only") ? 1 : 0);
        backup(new RemoteCloud(List.of(new Node(cloud))), destination);
        assertEquals(0, withoutSnapshots.get());
        backup(new RemoteCloud(List.of(new Node(cloud))), destination, "shop");
        assertEquals(1, withoutSnapshots.get());
    }

    @Test
    void aRestoreGoesOnAtTheNextNode() {
        backup();
        for (Operation operation : List.of(
                Operation.STATE, Operation.BEGIN, Operation.UPLOAD, Operation.WRITE, Operation.FINISH, Operation.END)) {
            MemoryCloud target = empty();
            Node first = new Node(target);
            first.fatal = operation;
            // The cloud in memory cannot take these two twice.
            first.servesFatalCall = operation != Operation.WRITE && operation != Operation.FINISH;

            new RestoreOptions().into(new RemoteCloud(List.of(first, new Node(target))));

            assertTrue(first.isDead, operation.name());
            assertEquals(cloud.data(), target.data(), operation.name());
            assertEquals(Set.of(), target.begun.keySet());
        }
    }
}
