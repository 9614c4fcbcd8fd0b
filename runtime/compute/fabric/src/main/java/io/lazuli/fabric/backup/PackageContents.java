package io.lazuli.fabric.backup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.TransferLimits;
import io.lazuli.fabric.packages.StoredPackages;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.storage.model.StorageException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * Packages as contents. Their bytes never change, so they are read from the running cloud. A package that is collected meanwhile
 * ends the checkpoint. All methods block.
 */
public record PackageContents(StoredPackages packages) {

    private static final String ID_PREFIX = "package-";

    static boolean isPackage(Entry entry) {
        return entry.value().path("type").asText().equals("package");
    }

    /** Empty if it is not stored. */
    public Optional<Entry> entry(String digest) {
        try {
            ObjectNode json = JsonNodeFactory.instance.objectNode()
                    .put("type", "package").put("package", digest).put("content", 0);
            Content content = new Content(ID_PREFIX + digest, packages.lengthBytes(digest));
            return Optional.of(new Entry("package/" + digest, json, List.of(content)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw busy(e);
        }
    }

    byte[] read(Content content, long offset) {
        String digest = content.id().substring(Math.min(content.id().length(), ID_PREFIX.length()));
        if (!FileDigest.isDigest(digest)) {
            throw new BackupException(Reason.FAILED, "'" + content.id() + "' is not the id of a package");
        }
        try {
            return packages.read(digest, offset, TransferLimits.MAX_READ_BYTES);
        } catch (IOException | StorageException e) {
            throw entry(digest).isEmpty() ? collected(digest) : busy(e);
        }
    }

    static BackupException collected(String digest) {
        return new BackupException(Reason.GONE, "package " + digest + " has been collected meanwhile");
    }

    /** Nothing of it has to be removed after a failure: the fabric collects a package that no deployment names. */
    Content upload(long lengthBytes, InputStream bytes) {
        try {
            Path file = Files.createTempFile(packages.scratch(), "restore-", ".jar");
            try {
                long copied = Files.copy(bytes, file, StandardCopyOption.REPLACE_EXISTING);
                if (copied != lengthBytes) {
                    throw new IOException("a package of " + lengthBytes + " bytes has arrived with " + copied);
                }
                return new Content(ID_PREFIX + store(file), lengthBytes);
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw busy(e);
        }
    }

    /** Waits as long as a large package takes; the call ends by itself. */
    private String store(Path file) {
        try {
            return packages.restore(file).toCompletableFuture().join();
        } catch (CompletionException e) {
            throw switch (Failures.cause(e)) {
                case InvalidPackageException invalid ->
                        new BackupException(Reason.FAILED, "a package is not accepted: " + invalid.getMessage(), invalid);
                case IOException failed -> busy(failed);
                case Throwable other -> Failures.unchecked(other);
            };
        }
    }

    /** Protects an uploaded package from collection for some more minutes. */
    void keep(String digest) {
        if (!keepIfStored(digest)) {
            throw collected(digest);
        }
    }

    boolean keepIfStored(String digest) {
        return Blocking.await(packages.keep(digest));
    }

    private static BackupException busy(Exception cause) {
        return new BackupException(Reason.BUSY, "a package cannot be transferred now: " + cause.getMessage(), cause);
    }
}
