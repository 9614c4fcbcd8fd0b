package io.lazuli.samples.teamsite.shares;

import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.documents.BlobPaths;
import io.lazuli.samples.teamsite.documents.Document;
import io.lazuli.samples.teamsite.items.Item;
import io.lazuli.samples.teamsite.sites.Site;
import java.time.OffsetDateTime;

/**
 * A link for outsiders.
 *
 * @param documentId 0 for a link to a folder
 * @param path of its document or folder
 * @param pass the cookie of those who have given the password
 */
public record Share(
        long id, long siteId, String token, long documentId, String path, String makerId, String makerName,
        OffsetDateTime expiresAt, String passwordHash, String pass) {

    public boolean isFolder() {
        return documentId == 0;
    }

    public boolean hasPassword() {
        return !passwordHash.isEmpty();
    }

    /** The token is in the query, which neither the gateway's request log nor a trace has. */
    public String url() {
        return urlPath() + "?key=" + token;
    }

    String urlPath() {
        return "/shared/" + id;
    }

    public String label() {
        return Typed.oneLine(path);
    }

    /** The page of its document or folder, for members. */
    public String targetUrl(Site site) {
        return isFolder() ? BlobPaths.folderUrl(site, path) : Item.Kind.DOCUMENT.url(site, documentId);
    }

    boolean reaches(Document document) {
        return !document.deleted() && document.siteId() == siteId
                && (isFolder() ? document.path().startsWith(path) : document.id() == documentId);
    }

    /** Leaves out the secrets. */
    @Override
    public String toString() {
        return "Share " + id;
    }
}
