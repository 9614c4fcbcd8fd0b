package io.lazuli.samples.teamsite.previews;

import io.lazuli.samples.teamsite.base.PlainText;
import io.lazuli.samples.teamsite.cloud.SmallBlobReader;
import io.lazuli.samples.teamsite.cloud.Storage;
import io.lazuli.samples.teamsite.documents.Document;
import io.lazuli.samples.teamsite.documents.FileKind;
import io.lazuli.samples.teamsite.sites.Site;
import io.lazuli.samples.teamsite.sites.Sites;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

/**
 * Reads short plain texts in batches. No parser sees them, so none can hang or end the process, and no attempt is counted. What
 * fails here stays in the {@link Backlog} as it was.
 */
@Service
final class ShortTexts implements AutoCloseable {

    /** Some batches are fetched while the database indexes others. The JDK keeps at most five connections open. */
    static final int BATCHES_AT_ONCE = 4;
    static final int BATCH_SIZE = 24;

    private static final Logger LOG = LoggerFactory.getLogger(ShortTexts.class);
    private static final int MAX_BYTES = 32 << 10;

    private final ExecutorService threads =
            Executors.newFixedThreadPool(BATCHES_AT_ONCE, Thread.ofPlatform().daemon().name("texts").factory());
    private final Backlog backlog;
    private final Sites sites;
    private final Storage storage;

    ShortTexts(Backlog backlog, Sites sites, Storage storage) {
        this.backlog = backlog;
        this.sites = sites;
        this.storage = storage;
    }

    static boolean fits(Document document) {
        return document.kind() == FileKind.TEXT && document.size() > 0 && document.size() <= MAX_BYTES
                && document.readAttempts() == 0;
    }

    /** Returns the documents that it has not finished. */
    List<Document> read(List<Document> documents) throws InterruptedException {
        Map<Long, SmallBlobReader> readers = documents.stream().map(Document::siteId).distinct().map(sites::byId)
                .flatMap(Optional::stream).collect(Collectors.toMap(Site::id, site -> storage.smallBlobReader(site.container())));
        List<Callable<List<Document>>> batches = new ArrayList<>();
        for (int from = 0; from < documents.size(); from += BATCH_SIZE) {
            List<Document> batch = documents.subList(from, Math.min(documents.size(), from + BATCH_SIZE));
            batches.add(() -> readBatch(batch, readers));
        }
        List<Document> left = new ArrayList<>(documents);
        for (Future<List<Document>> finished : threads.invokeAll(batches)) {
            try {
                left.removeAll(Set.copyOf(finished.get()));
            } catch (ExecutionException e) {
                LOG.warn("A batch of texts has failed, so each is read alone: {}", e.getCause().toString());
            }
        }
        return left;
    }

    private List<Document> readBatch(List<Document> batch, Map<Long, SmallBlobReader> readers) throws IOException {
        Map<Document, String> texts = new LinkedHashMap<>();
        for (Document document : batch) {
            if (readers.get(document.siteId()) instanceof SmallBlobReader reader) {
                reader.read(document.path(), document.etag())
                        .ifPresent(bytes -> texts.put(document, PlainText.decode(bytes, false)));
            }
        }
        return backlog.finishAll(texts);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
