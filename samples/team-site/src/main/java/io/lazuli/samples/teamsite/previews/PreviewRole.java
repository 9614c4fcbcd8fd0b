package io.lazuli.samples.teamsite.previews;

import com.azure.core.util.BinaryData;
import com.azure.storage.blob.models.BlobStorageException;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.samples.teamsite.base.Backend;
import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Settings;
import io.lazuli.samples.teamsite.cloud.Storage;
import io.lazuli.samples.teamsite.documents.Contents;
import io.lazuli.samples.teamsite.documents.Document;
import io.lazuli.samples.teamsite.documents.FileKind;
import io.lazuli.samples.teamsite.documents.OfficePreview;
import io.lazuli.samples.teamsite.documents.OfficePreviews;
import io.lazuli.samples.teamsite.sites.Site;
import io.lazuli.samples.teamsite.sites.Sites;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.NonTransientDataAccessException;

/** Works off the {@link Backlog} and the {@link OfficeBacklog}, whenever the {@link Bell} has rung. */
public final class PreviewRole implements QueueRole {

    private static final Logger LOG = LoggerFactory.getLogger(PreviewRole.class);
    private static final Duration TIME_LIMIT = Duration.ofSeconds(60);
    /** Uploads and their listing come before the search. During a flood of them, only the most urgent documents are read. */
    private static final int DOCUMENTS_IN_FLOOD = 8;
    private static final Duration PAUSE_IN_FLOOD = Duration.ofMillis(500);

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private Backend backend;
    private Backlog backlog;
    private ShortTexts shortTexts;
    private Sites sites;
    private Storage storage;
    private OfficeBacklog officeBacklog;
    private Optional<Path> libreOfficeHome;
    /** The copy of the document at hand. */
    private Path file;

    @Override
    public void onStart(RoleContext context) {
        System.setProperty("java.awt.headless", "true");
        System.setProperty("pdfbox.fontcache", context.workDirectory().toString());
        javax.imageio.ImageIO.setUseCache(false);
        backend = new Backend(context);
        backlog = backend.get(Backlog.class);
        shortTexts = backend.get(ShortTexts.class);
        sites = backend.get(Sites.class);
        storage = backend.get(Storage.class);
        officeBacklog = backend.get(OfficeBacklog.class);
        libreOfficeHome = backend.get(Settings.class).find("LIBREOFFICE_HOME").map(Path::of);
        file = context.workDirectory().resolve("document");
    }

    @Override
    public void onMessage(RoleMessage message, RoleContext context) throws IOException, InterruptedException {
        boolean worked = true;
        while (worked && !context.stopping()) {
            boolean flooded = backlog.isFlooded();
            int limit = flooded ? DOCUMENTS_IN_FLOOD : ShortTexts.BATCHES_AT_ONCE * ShortTexts.BATCH_SIZE;
            // A person who waits comes before the search, and that before the previews that nobody has opened.
            if (previewNext(true)) {
                continue;
            }
            worked = readNext(limit, context) || previewNext(false);
            if (worked && flooded) {
                context.pause(PAUSE_IN_FLOOD);
            }
        }
    }

    /** Reads the first document that is due. If that is a short text, the other such texts within the limit go along. */
    private boolean readNext(int limit, RoleContext context) throws IOException, InterruptedException {
        List<Document> due = backlog.next(limit);
        if (!due.isEmpty() && ShortTexts.fits(due.getFirst())) {
            List<Document> texts = due.stream().filter(ShortTexts::fits).toList();
            List<Document> left = shortTexts.read(texts);
            boolean worked = left.size() < texts.size();
            for (Document document : left) {
                worked |= context.stopping() || readAlone(document);
            }
            if (worked) {
                return true;
            }
        }
        for (Document document : due) {
            if (readAlone(document)) {
                return true;
            }
        }
        return false;
    }

    private boolean readAlone(Document document) throws IOException, InterruptedException {
        Optional<Document> next = backlog.take(document);
        if (next.isPresent()) {
            attempt(next.get().id(), () -> read(next.get()), () -> backlog.giveBack(next.get()));
        }
        return next.isPresent();
    }

    private boolean previewNext(boolean opened) throws IOException, InterruptedException {
        Optional<OfficePreview> next = officeBacklog.take(opened);
        if (next.isPresent()) {
            attempt(next.get().documentId(), () -> make(next.get()), () -> officeBacklog.giveBack(next.get()));
        }
        return next.isPresent();
    }

    private void attempt(long documentId, Work work, Runnable giveBack) throws IOException, InterruptedException {
        try {
            work.run();
        } catch (BlobStorageException e) {
            // As when the blob has changed, and the catalog does not know yet.
            LOG.info("Document {} is read later: {} {}", documentId, e.getStatusCode(), e.getErrorCode());
            giveBack.run();
        } catch (Refusal e) {
            LOG.info("Document {} is read later: it is being saved or moved", documentId);
            giveBack.run();
        } catch (IOException | InterruptedException | RuntimeException e) {
            // A text that the database refuses is the file's fault.
            if (!(e instanceof NonTransientDataAccessException)) {
                giveBack.run();
            }
            throw e;
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private void read(Document document) throws IOException, InterruptedException {
        Optional<Site> site = sites.byId(document.siteId());
        if (site.isEmpty()) {
            return;
        }
        Reading reading = fetch(site.get(), document, document.readAttempts()).orElse(null) instanceof String cause
                ? Reading.failed(document.kind(), cause) : readInTime(document, late -> backlog.finish(document, late));
        try {
            reading.thumbnail().ifPresent(jpeg -> store(site.get(), document.thumbnailBlob(), jpeg));
        } catch (BlobStorageException e) {
            LOG.warn("The thumbnail of document {} is left to the sweep: {}", document.id(), e.getErrorCode());
        }
        backlog.finish(document, reading);
        backend.get(OfficePreviews.class).prepare(document);
    }

    private void make(OfficePreview preview) throws IOException, InterruptedException {
        Optional<Document> document = officeBacklog.documentOf(preview);
        Optional<Site> site = document.map(Document::siteId).flatMap(sites::byId);
        if (site.isEmpty()) {
            return;
        }
        Pages pages = fetch(site.get(), document.get(), preview.attempts()).orElse(null) instanceof String cause
                ? Pages.failed(cause) : convert(document.get(), preview);
        try {
            for (int number = 1; number <= pages.jpegs().size(); number++) {
                store(site.get(), OfficePreview.pageBlob(preview.token(), number), pages.jpegs().get(number - 1));
            }
            officeBacklog.finish(preview, pages);
        } catch (BlobStorageException e) {
            LOG.warn("The pages of document {} cannot be stored: {}", preview.documentId(), e.getErrorCode());
            officeBacklog.finish(preview, Pages.failed("its pages could not be stored"));
        }
    }

    /** Stores the text first, so that it is shown whatever becomes of the pages. */
    private Pages convert(Document document, OfficePreview preview) throws InterruptedException {
        Reading reading = readInTime(document, late -> officeBacklog.finish(preview, Pages.failed(late.cause())));
        officeBacklog.setText(preview, reading.text());
        LibreOffice office = new LibreOffice(libreOfficeHome.orElseGet(LibreOffice::usualPlace), LibreOffice.LIMITS);
        // What cannot be removed of one conversion must not be in the way of the next.
        Path folder = file.resolveSibling(preview.token().toString());
        Pages pages = TimeLimit.run(LibreOffice.LIMITS.time().plus(TIME_LIMIT), document,
                () -> office.pages(file, FileKind.extensionOf(document.path()), folder),
                Pages::failed, late -> officeBacklog.finish(preview, late));
        // LibreOffice does not tell a password from a damage.
        return pages.jpegs().isEmpty() && !reading.cause().isEmpty() ? Pages.failed(reading.cause()) : pages;
    }

    private void store(Site site, String blob, byte[] jpeg) {
        storage.container(site.previewContainer()).getBlobClient(blob).getBlockBlobClient()
                .upload(BinaryData.fromBytes(jpeg), true);
    }

    /** Why a document is not even tried. */
    private static Optional<String> obstacle(Document document, int attempts) {
        if (attempts > Backlog.MAX_ATTEMPTS) {
            return Optional.of("the site's reader has broken down on it " + Backlog.MAX_ATTEMPTS + " times");
        }
        if (document.size() > Readers.MAX_FILE_BYTES && document.kind() != FileKind.TEXT) {
            return Optional.of("it is larger than " + Formats.bytes(Readers.MAX_FILE_BYTES));
        }
        return document.size() == 0 ? Optional.of("it is empty") : Optional.empty();
    }

    /** Copies the document to the file, or tells why not. */
    private Optional<String> fetch(Site site, Document document, int attempts) throws IOException {
        Optional<String> obstacle = obstacle(document, attempts);
        if (obstacle.isPresent()) {
            return obstacle;
        }
        long maxBytes = document.kind() == FileKind.TEXT ? Readers.MAX_PLAIN_BYTES : Readers.MAX_FILE_BYTES;
        try (OutputStream out = Files.newOutputStream(file)) {
            return backend.get(Contents.class).copyStart(site, document, maxBytes, out) ? Optional.empty()
                    : Optional.of("it is archived");
        }
    }

    private Reading readInTime(Document document, Consumer<Reading> storeLate) throws InterruptedException {
        return TimeLimit.run(TIME_LIMIT, document, () -> Readers.read(document.kind(), file),
                cause -> Reading.failed(document.kind(), cause), storeLate);
    }

    @Override
    public void onStop(RoleContext context) {
        backend.close();
    }
}
