package io.lazuli.systemtest.images;

import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.api.image.ImageApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.TestImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Sends and deploys images by the management API alone, so that a test can also leave steps out. No instance starts. */
record ImageSender(AdminClient client, String deployment, Path scratch) {

    List<String> missing(TestImage image) {
        List<ImageApi.BlobRef> blobs = image.blobs().entrySet().stream()
                .map(blob -> new ImageApi.BlobRef(blob.getKey(), blob.getValue().length)).toList();
        return client.call(ImageApi.MISSING, new ImageApi.FindMissing(deployment, new ImageApi.Blobs(blobs))).blobs().stream()
                .map(ImageApi.BlobRef::digest).toList();
    }

    void put(byte[] bytes) throws IOException {
        put(TestImage.digestOf(bytes), bytes);
    }

    void put(String digest, byte[] bytes) throws IOException {
        client.upload(ImageApi.PUT_BLOB, new ImageApi.PutBlob(deployment, digest, (long) bytes.length),
                Files.write(scratch.resolve("blob"), bytes));
    }

    void putManifest(TestImage image) {
        client.call(ImageApi.PUT_MANIFEST, new ImageApi.PutManifest(deployment, image.manifest()));
    }

    /** Returns the digests that were missing. */
    List<String> send(TestImage image) throws IOException {
        List<String> missing = missing(image);
        for (String digest : missing) {
            if (!digest.equals(image.digest())) {
                put(image.blobs().get(digest));
            }
        }
        putManifest(image);
        return missing;
    }

    /** Creates or updates the deployment, and waits for the end. */
    void deploy(TestImage image) throws IOException {
        deploy(image, null, true);
        Await.until("the update ends", () -> !client.get("/deployments/" + deployment + "/history").hasNonNull("update"));
    }

    /** With two nulls it only creates. */
    void deploy(TestImage image, Boolean staged, Boolean update) throws IOException {
        ImageLock lock = new ImageLock(Map.of("registry.invalid/app:1",
                new ImageLock.Entry(image.digest(), Map.of(TestImage.ARCHITECTURE, image.digest()), List.of(), List.of())));
        Path file = scratch.resolve("package.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            // Each package is new, and so makes a version.
            zip.setComment(UUID.randomUUID().toString());
            zip.putNextEntry(new ZipEntry("META-INF/lazuli/service.conf"));
            zip.write(lock.addedTo("roles.web { kind = web, image = \"registry.invalid/app:1\", port = 80, instances = 0 }\n")
                    .getBytes(StandardCharsets.UTF_8));
        }
        client.upload(UpdateApi.DEPLOY, new UpdateApi.Deploy(deployment, UpdateApi.Change.NONE, staged, update, null), file);
    }
}
