package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.items.Item;
import io.lazuli.samples.teamsite.sites.Site;
import java.time.OffsetDateTime;
import java.util.Locale;

/**
 * What the catalog knows of a file.
 *
 * @param fileId the id of its file in the storage; empty if that is not known yet
 * @param md5 empty if its writer has stated none
 * @param writtenAt when the blob was last changed, in whole seconds
 * @param modifiedAt the time of the file, as its writer has stated it
 * @param deletedAt null unless it is in the bin
 * @param readAt null unless its text and thumbnail are still to be made
 */
public record Document(
        long id, long siteId, String path, String etag, long size, String md5, OffsetDateTime writtenAt,
        OffsetDateTime modifiedAt, String changedBy, int revision, int deletions, OffsetDateTime deletedAt, String deletedWith,
        OffsetDateTime readAt, int readAttempts, String textNote, boolean thumbnail, String fileId) {

    public static final String THUMBNAILS = "thumbnails/";

    /** So small a picture can stand for itself in a gallery. */
    private static final int MAX_OWN_TILE_BYTES = 2 << 20;

    public String name() {
        return BlobPaths.nameOf(path);
    }

    public String title() {
        return BlobPaths.label(name());
    }

    public String folder() {
        return BlobPaths.folderOf(path);
    }

    public FileKind kind() {
        return FileKind.of(path);
    }

    /** Such as "PDF", for its icon. */
    public String badge() {
        String extension = FileKind.extensionOf(path);
        return extension.matches("[a-z0-9]{1,4}") ? extension.toUpperCase(Locale.ROOT) : "";
    }

    /** The last part of the address of its picture in a gallery, or empty. */
    public String tile() {
        return thumbnail ? "thumbnail" : kind() == FileKind.WEB_PICTURE && size <= MAX_OWN_TILE_BYTES ? "view" : "";
    }

    /** Whether both are states of one document. */
    boolean isSameAs(Document other) {
        return id == other.id;
    }

    Provenance.FileRef file() {
        return new Provenance.FileRef(path, fileId);
    }

    public boolean deleted() {
        return deletedAt != null;
    }

    public String url(Site site) {
        return Item.Kind.DOCUMENT.url(site, id);
    }

    /** In the site's container of previews. */
    public String thumbnailBlob() {
        return THUMBNAILS + id + "-" + revision + ".jpg";
    }
}
