package io.lazuli.samples.teamsite.previews;

import com.azure.core.util.BinaryData;
import com.azure.storage.blob.models.BlobStorageException;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.samples.teamsite.base.Backend;
import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.cloud.Storage;
import io.lazuli.samples.teamsite.documents.Contents;
import io.lazuli.samples.teamsite.documents.Document;
import io.lazuli.samples.teamsite.documents.FileKind;
import io.lazuli.samples.teamsite.sites.Site;
import io.lazuli.samples.teamsite.sites.Sites;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.NonTransientDataAccessException;

/** Gets the text and the thumbnail of the documents in the {@link Backlog}, whenever the {@link Bell} has rung. */
public final class PreviewRole implements QueueRole {

    private static final Logger LOG = LoggerFactory.getLogger(PreviewRole.class);
    private static final Duration TIME_LIMIT = Duration.ofSeconds(60);

    private Backend backend;
    private Backlog backlog;
    private Sites sites;
    private Storage storage;

    @Override
    public void onStart(RoleContext context) {
        System.setProperty("java.awt.headless", "true");
        System.setProperty("pdfbox.fontcache", context.workDirectory().toString());
        javax.imageio.ImageIO.setUseCache(false);
        backend = new Backend(context);
        backlog = backend.get(Backlog.class);
        sites = backend.get(Sites.class);
        storage = backend.get(Storage.class);
    }

    @Override
    public void onMessage(RoleMessage message, RoleContext context) throws IOException, InterruptedException {
        while (!context.stopping()) {
            Optional<Document> next = backlog.take();
            if (next.isEmpty()) {
                return;
            }
            Path file = context.workDirectory().resolve("document");
            try {
                handle(next.get(), file);
            } catch (BlobStorageException e) {
                // As when the blob has changed, and the catalog does not know yet.
                LOG.info("Document {} is read later: {} {}", next.get().id(), e.getStatusCode(), e.getErrorCode());
                backlog.giveBack(next.get());
            } catch (Refusal e) {
                LOG.info("Document {} is read later: it is being saved or moved", next.get().id());
                backlog.giveBack(next.get());
            } catch (IOException | InterruptedException | RuntimeException e) {
                // A text that the database refuses is the file's fault.
                if (!(e instanceof NonTransientDataAccessException)) {
                    backlog.giveBack(next.get());
                }
                throw e;
            } finally {
                Files.deleteIfExists(file);
            }
        }
    }

    private void handle(Document document, Path file) throws IOException, InterruptedException {
        Optional<Site> site = sites.byId(document.siteId());
        if (site.isEmpty()) {
            return;
        }
        Reading reading = obstacle(document).orElse(null) instanceof String cause ? Reading.failed(document.kind(), cause)
                : fetch(site.get(), document, file) ? readInTime(document, file)
                : Reading.failed(document.kind(), "it is archived");
        try {
            reading.thumbnail().ifPresent(jpeg -> storage.container(site.get().previewContainer())
                    .getBlobClient(document.thumbnailBlob()).getBlockBlobClient().upload(BinaryData.fromBytes(jpeg), true));
        } catch (BlobStorageException e) {
            LOG.warn("The thumbnail of document {} is left to the sweep: {}", document.id(), e.getErrorCode());
        }
        backlog.finish(document, reading);
    }

    /** Why a document is not even tried. */
    private static Optional<String> obstacle(Document document) {
        if (document.readAttempts() > Backlog.MAX_ATTEMPTS) {
            return Optional.of("the site's reader has broken down on it " + Backlog.MAX_ATTEMPTS + " times");
        }
        if (document.size() > Readers.MAX_FILE_BYTES && document.kind() != FileKind.TEXT) {
            return Optional.of("it is larger than " + Formats.bytes(Readers.MAX_FILE_BYTES));
        }
        return document.size() == 0 ? Optional.of("it is empty") : Optional.empty();
    }

    /** False if its bytes are archived. */
    private boolean fetch(Site site, Document document, Path file) throws IOException {
        long maxBytes = document.kind() == FileKind.TEXT ? Readers.MAX_PLAIN_BYTES : Readers.MAX_FILE_BYTES;
        try (OutputStream out = Files.newOutputStream(file)) {
            return backend.get(Contents.class).copyStart(site, document, maxBytes, out);
        }
    }

    private Reading readInTime(Document document, Path file) throws InterruptedException {
        FutureTask<Reading> task = new FutureTask<>(() -> Readers.read(document.kind(), file));
        Thread.ofPlatform().daemon().name("reader").start(task);
        try {
            return task.get(TIME_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            LOG.warn("The reader has failed on document {}", document.id(), e);
            return Reading.failed(document.kind(), "the site's reader has failed on it");
        } catch (TimeoutException e) {
            Reading late = Reading.failed(document.kind(), "reading it takes more than " + TIME_LIMIT.toSeconds() + " seconds");
            try {
                backlog.finish(document, late);
            } finally {
                LOG.warn("Document {} takes too long. Only the end of this process stops its reader.", document.id());
                System.exit(1);
            }
            return late;
        }
    }

    @Override
    public void onStop(RoleContext context) {
        backend.close();
    }
}
