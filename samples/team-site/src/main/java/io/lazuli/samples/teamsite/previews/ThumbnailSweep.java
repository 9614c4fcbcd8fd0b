package io.lazuli.samples.teamsite.previews;

import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.ListBlobsOptions;
import io.lazuli.samples.teamsite.cloud.Storage;
import io.lazuli.samples.teamsite.documents.Document;
import io.lazuli.samples.teamsite.documents.Documents;
import io.lazuli.samples.teamsite.documents.SiteChore;
import io.lazuli.samples.teamsite.sites.Site;
import io.lazuli.samples.teamsite.sites.Sites;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Has thumbnails made again that a restore has taken away, and deletes those of former contents. */
public final class ThumbnailSweep extends SiteChore {

    private static final Duration PAUSE = Duration.ofMinutes(10);
    private static final Pattern NAME = Pattern.compile(Document.THUMBNAILS + "(\\d{1,18})-\\d+\\.jpg");

    private final Storage storage;
    private final Documents documents;
    private final Backlog backlog;

    ThumbnailSweep(Sites sites, Clock clock, Storage storage, Documents documents, Backlog backlog) {
        super(sites, clock, PAUSE);
        this.storage = storage;
        this.documents = documents;
        this.backlog = backlog;
    }

    @Override
    protected void visit(Site site) {
        BlobContainerClient previews = storage.container(site.previewContainer());
        Set<String> stored = previews.listBlobs(new ListBlobsOptions().setPrefix(Document.THUMBNAILS), null).stream()
                .map(BlobItem::getName).collect(Collectors.toCollection(HashSet::new));
        documents.forEach(site, document -> {
            if (!stored.remove(document.thumbnailBlob()) && document.thumbnail()
                    && !previews.getBlobClient(document.thumbnailBlob()).exists()) {
                backlog.addAgain(document);
            }
        });
        // A document in the bin keeps its thumbnail.
        for (String name : stored) {
            Matcher id = NAME.matcher(name);
            if (id.matches() && documents.byId(site, Long.parseLong(id.group(1)))
                    .filter(document -> document.thumbnailBlob().equals(name)).isEmpty()) {
                previews.getBlobClient(name).deleteIfExists();
            }
        }
    }
}
