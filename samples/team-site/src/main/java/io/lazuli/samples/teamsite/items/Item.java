package io.lazuli.samples.teamsite.items;

import io.lazuli.samples.teamsite.sites.Site;

/**
 * A row or a document: what can be found, commented on and approved.
 *
 * @param place the name of a row's list, or the folder of a document with a slash at its end
 */
public record Item(long id, long siteId, Kind kind, String title, String place, boolean deleted) {

    /** The word is the part of an item's address. */
    public enum Kind {
        ROW("rows"),
        DOCUMENT("documents");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        public String url(Site site, long id) {
            return site.url() + "/" + word + "/" + id;
        }
    }

    public String url(Site site) {
        return kind.url(site, id);
    }
}
