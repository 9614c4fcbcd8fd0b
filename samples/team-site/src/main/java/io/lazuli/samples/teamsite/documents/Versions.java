package io.lazuli.samples.teamsite.documents;

import com.azure.storage.blob.BlobClient;
import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.cloud.Storage;
import io.lazuli.samples.teamsite.sites.Site;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;

/** The former contents of documents, and how they come back. */
@Service
final class Versions {

    private static final int MAX_FORMER_PATHS = 10;
    /** Each save by rename leaves one. */
    private static final int MAX_FORMER_FILES = 200;

    record FormerPath(String path, String etag, OffsetDateTime leftAt, String fileId) {}

    private final Db db;
    private final Storage storage;
    private final Writes writes;
    private final Catalog catalog;
    private final Clock clock;

    Versions(Db db, Storage storage, Writes writes, Catalog catalog, Clock clock) {
        this.db = db;
        this.storage = storage;
        this.writes = writes;
        this.catalog = catalog;
        this.clock = clock;
    }

    /**
     * The newest first. Those from before a move are under the former path, and the blob that was moved is none of them. Nor are
     * those of other files that have had one of these paths.
     */
    List<Library.Version> of(Site site, Document document) {
        List<FormerPath> former = db.sql("select * from former_paths where document_id = ? order by left_at desc limit ?",
                document.id(), MAX_FORMER_FILES).query(FormerPath.class).list();
        Set<String> moved = former.stream().map(FormerPath::etag).collect(Collectors.toSet());
        Map<String, List<FormerPath>> byPath = Stream.concat(
                Stream.of(new FormerPath(document.path(), "", OffsetDateTime.MAX, document.fileId())), former.stream())
                .collect(Collectors.groupingBy(FormerPath::path, LinkedHashMap::new, Collectors.toList()));
        return byPath.values().stream().limit(1 + MAX_FORMER_PATHS).flatMap(files -> ofPath(site, files))
                .filter(version -> !moved.contains(version.etag())).distinct()
                .sorted(Comparator.comparing(Library.Version::writtenAt).reversed()).toList();
    }

    /** @param files that the document has had under one path, the latest first */
    private Stream<Library.Version> ofPath(Site site, List<FormerPath> files) {
        String path = files.getFirst().path();
        List<Library.Version> kept = Library.of(storage, site).versions(path);
        List<OffsetDateTime> namesakes = db.sql("""
                select deleted_at from documents where path_key = ? and deleted_at is not null
                order by deleted_at desc limit ?""",
                BlobPaths.key(site, path), MAX_FORMER_FILES).query(OffsetDateTime.class).list();
        return files.stream().flatMap(file -> {
            Instant since = namesakes.stream().filter(file.leftAt()::isAfter).findFirst().map(OffsetDateTime::toInstant)
                    .orElse(Instant.EPOCH);
            boolean present = file.leftAt().equals(OffsetDateTime.MAX);
            Stream<Library.Version> fromItsEnd = kept.stream().dropWhile(version -> !present && (file.fileId().isEmpty()
                    ? !version.writtenAt().isBefore(file.leftAt().toInstant()) : !isOf(version, file.fileId())));
            return ofFile(fromItsEnd, file.fileId())
                    .filter(version -> version.writtenAt().isAfter(since) || isOf(version, file.fileId()));
        });
    }

    /** Goes back as far as the end of another file. Contents from before the storage had ids do not have that of their file. */
    private static Stream<Library.Version> ofFile(Stream<Library.Version> newestFirst, String fileId) {
        return newestFirst.takeWhile(version -> version.provenance().deletion().isEmpty() || isOf(version, fileId));
    }

    private static boolean isOf(Library.Version version, String fileId) {
        return !fileId.isEmpty() && version.provenance().file().id().equals(fileId);
    }

    /** What was written to a path after a document has left it belongs to another. */
    static Stream<Library.Version> before(Library library, String path, OffsetDateTime end) {
        return library.versions(path).stream().filter(version -> version.writtenAt().isBefore(end.toInstant()));
    }

    BlobClient blob(Site site, Document document, String id) {
        return Library.of(storage, site).blob(
                of(site, document).stream().filter(version -> version.id().equals(id)).findFirst().orElseThrow(Versions::gone));
    }

    /** The present content becomes a version itself. */
    void restore(Request request, Document document, String id) {
        Library library = writes.open(request.site());
        BlobClient version = blob(request.site(), document, id);
        Blob content = Library.find(version).orElseThrow(Versions::gone);
        String path = document.path();
        writes.once(request.site(), path, request.intent(path, Intent.Deed.RESTORE_VERSION, 0, "", false), (found, signed) ->
                library.copy(version, content.etag(), path, Optional.of(catalog.blobOf(request.site(), document)),
                        signed.apply(Blob.forNewContent(content.metadata(), clock.instant()))));
    }

    void undelete(Request request, Document document, boolean quiet) {
        if (!document.deleted()) {
            return;
        }
        String path = document.path();
        writes.requireRoom(request.site(), path);
        Library library = writes.open(request.site());
        List<Library.Version> kept = library.versions(path);
        Optional<Library.Version> known = kept.stream().filter(version -> version.etag().equals(document.etag())).findFirst();
        BlobClient version = library.blob(known.or(() -> before(library, path, document.deletedAt())
                .filter(other -> document.fileId().isEmpty() || isOf(other, document.fileId())).findFirst())
                .orElseThrow(Versions::gone));
        Blob content = Library.find(version).orElseThrow(Versions::gone);
        Intent intent = request.intent(path, Intent.Deed.UNDELETE, document.id(), "", quiet);
        writes.once(request.site(), path, intent, (found, signed) -> {
            Writes.requireFree(found, path);
            library.copy(version, content.etag(), path, found, signed.apply(content.metadata()));
        });
    }

    private static Refusal gone() {
        return Refusal.of(404, "The storage no longer has this content. It keeps what was replaced or deleted for "
                + Library.KEPT.toDays() + " days.");
    }
}
