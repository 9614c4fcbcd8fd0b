package io.lazuli.fabric.packages;

import static io.lazuli.fabric.packages.StorageCalls.await;
import static io.lazuli.fabric.packages.StorageCalls.awaitUnless;
import static io.lazuli.storage.model.StorageErrorCode.BLOB_NOT_FOUND;
import static io.lazuli.storage.model.StorageErrorCode.CONDITION_NOT_MET;
import static io.lazuli.storage.model.StorageErrorCode.CONTAINER_ALREADY_EXISTS;
import static io.lazuli.storage.model.StorageErrorCode.CONTAINER_NOT_FOUND;

import io.lazuli.host.packages.PackageDescription;
import io.lazuli.host.packages.PackageSource.Stored;
import io.lazuli.storage.chunk.ChunkBuffer;
import io.lazuli.storage.partition.blob.AccountRules;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobCommand.Delete.DeleteSnapshots;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobDraft;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobService.BlobListing;
import io.lazuli.storage.partition.blob.BlobService.BlobQuery;
import io.lazuli.storage.partition.blob.BlobService.Download;
import io.lazuli.storage.partition.blob.BlobService.Include;
import io.lazuli.storage.partition.blob.BlobService.OpenBlob;
import io.lazuli.storage.partition.blob.BlobService.Upload;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.ContainerCommand;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.partition.format.Ticks;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Packages as blobs in a private container of an internal account, named by their digest. A blob holds the package and then
 * its {@code service.conf}; its metadata hold the rest of the {@link PackageDescription}. So a node learns the roles without
 * fetching the package. All methods block, and hold a few chunks in memory.
 */
final class PackageBlobs {

    /** No valid account name, so nobody can create, configure or manage it, and it has no keys. */
    static final String ACCOUNT = "lazuli-system";

    private static final String CONTAINER = "packages";
    private static final String PACKAGE_BYTES = "packageBytes";
    private static final String DEFAULT_CLASS = "defaultClass";
    private static final String EXECUTABLE = "executable";
    /** Absent unless it is true. */
    private static final String WAR = "war";
    private static final int PART_BYTES = 64 << 10;
    private static final int PAGE_BLOBS = 1_000;

    private final BlobService blobs;

    PackageBlobs(BlobService blobs) {
        this.blobs = blobs;
    }

    /** The blob appears at once and whole. The chunks of a failed attempt are garbage, as those of any upload. */
    void write(String digest, Path jar, PackageDescription description) throws IOException {
        ContainerCommand create = new ContainerCommand.Create(Map.of(), ContainerState.PublicAccess.NONE);
        awaitUnless(blobs.changeContainer(ACCOUNT, CONTAINER, create), CONTAINER_ALREADY_EXISTS);
        Map<String, String> metadata = new HashMap<>(Map.of(
                PACKAGE_BYTES, Long.toString(Files.size(jar)),
                DEFAULT_CLASS, description.defaultClass().orElse(""),
                EXECUTABLE, Boolean.toString(description.executable())));
        if (description.war()) {
            metadata.put(WAR, "true");
        }
        BlobDraft draft = new BlobDraft(BlobHeaders.NONE, metadata, null, null, null, false);
        NewContent content = upload(digest, jar, description.serviceConf().getBytes(StandardCharsets.UTF_8));
        BlobCommand put = new BlobCommand.PutBlockBlob(digest, draft, content, BlobConditions.NONE, AccountRules.NONE);
        await(blobs.change(ACCOUNT, CONTAINER, put));
    }

    private NewContent upload(String digest, Path jar, byte[] trailer) throws IOException {
        Upload upload = await(blobs.upload(ACCOUNT, CONTAINER, digest, Files.size(jar) + trailer.length, true, false));
        try (InputStream in = new SequenceInputStream(Files.newInputStream(jar), new ByteArrayInputStream(trailer))) {
            byte[] part = new byte[PART_BYTES];
            for (int length = in.read(part); length >= 0; length = in.read(part)) {
                CompletionStage<Void> room = upload.write(ByteBuffer.wrap(part, 0, length));
                if (room != null) {
                    await(room);
                }
            }
            return await(upload.end()).content();
        } catch (IOException | RuntimeException e) {
            upload.abandon();
            throw e;
        }
    }

    /** Gives the blob a new ETag, and tells whether it is there. */
    boolean keep(String digest) throws IOException {
        BlobCommand touch = new BlobCommand.SetHeaders(digest, BlobHeaders.NONE, BlobConditions.NONE);
        return awaitUnless(blobs.change(ACCOUNT, CONTAINER, touch), CONTAINER_NOT_FOUND, BLOB_NOT_FOUND).isPresent();
    }

    /** Returns when the package was stored. */
    Instant read(String digest, OutputStream out) throws IOException {
        OpenBlob blob = open(digest);
        copy(blob.download(0, packageBytes(blob)), out);
        return Instant.ofEpochMilli(Ticks.toEpochMillis(blob.state().createdTicks()));
    }

    long lengthBytes(String digest) throws IOException {
        return packageBytes(open(digest));
    }

    byte[] read(String digest, long offset, int maxBytes) throws IOException {
        OpenBlob blob = open(digest);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        copy(blob.download(offset, Math.min(maxBytes, packageBytes(blob) - offset)), out);
        return out.toByteArray();
    }

    /** False if chunks of it are lost, so that sending the package again repairs it. */
    boolean isReadable(String digest) {
        try {
            OpenBlob blob = open(digest);
            copy(blob.download(0, blob.state().lengthBytes()), OutputStream.nullOutputStream());
            return true;
        } catch (IOException | RuntimeException e) {
            return false;
        }
    }

    PackageDescription describe(String digest) throws IOException {
        OpenBlob blob = open(digest);
        ByteArrayOutputStream serviceConf = new ByteArrayOutputStream();
        copy(blob.download(packageBytes(blob), blob.state().lengthBytes() - packageBytes(blob)), serviceConf);
        Map<String, String> metadata = blob.state().metadata();
        return new PackageDescription(
                serviceConf.toString(StandardCharsets.UTF_8),
                Optional.of(metadata.get(DEFAULT_CLASS)).filter(name -> !name.isEmpty()),
                Boolean.parseBoolean(metadata.get(EXECUTABLE)), metadata.containsKey(WAR));
    }

    private OpenBlob open(String digest) throws IOException {
        return awaitUnless(blobs.open(ACCOUNT, CONTAINER, new BlobTarget(digest)), CONTAINER_NOT_FOUND).flatMap(found -> found)
                .orElseThrow(() -> new NoSuchFileException("no package " + digest + " is stored"));
    }

    private static long packageBytes(OpenBlob blob) {
        return Long.parseLong(blob.state().metadata().get(PACKAGE_BYTES));
    }

    private static void copy(Download download, OutputStream out) throws IOException {
        WritableByteChannel channel = Channels.newChannel(out);
        try {
            for (ChunkBuffer part = next(download); part != null; part = next(download)) {
                try {
                    channel.write(part.bytes());
                } finally {
                    part.release();
                }
            }
        } finally {
            download.close();
        }
    }

    private static ChunkBuffer next(Download download) throws IOException {
        CompletionStage<ChunkBuffer> part = download.next();
        try {
            return await(part);
        } catch (IOException gaveUp) {
            part.thenAccept(late -> Optional.ofNullable(late).ifPresent(ChunkBuffer::release));
            throw gaveUp;
        }
    }

    List<Stored> list() throws IOException {
        List<Stored> all = new ArrayList<>();
        String marker = null;
        do {
            BlobQuery query = new BlobQuery("", null, marker, null, PAGE_BLOBS, new Include(false, false, false, false));
            BlobListing page = awaitUnless(blobs.list(ACCOUNT, CONTAINER, query), CONTAINER_NOT_FOUND)
                    .orElse(new BlobListing(List.of(), null));
            page.items().forEach(item -> all.add(new Stored(item.state().name(), item.state().etag())));
            marker = page.next();
        } while (marker != null);
        return all;
    }

    void delete(Stored listed) throws IOException {
        BlobConditions unchanged = new BlobConditions(List.of(listed.etag()), null, null, null, null, null);
        BlobTarget blob = new BlobTarget(listed.digest());
        awaitUnless(blobs.delete(ACCOUNT, CONTAINER, blob, DeleteSnapshots.NONE, false, unchanged, AccountRules.NONE),
                CONDITION_NOT_MET, BLOB_NOT_FOUND);
    }
}
