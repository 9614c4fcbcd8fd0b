package io.lazuli.samples.teamsite.sites;

/** @param slug the site's part of addresses and of its container's name; it never changes */
public record Site(long id, String slug, String name) {

    public static final String CONTAINER_PREFIX = "site-";

    public String url() {
        return "/sites/" + slug;
    }

    /** The container that is the site's library. */
    public String container() {
        return CONTAINER_PREFIX + slug;
    }

    /** The container of what is derived from the library. Members have no right on it. */
    public String previewContainer() {
        return "previews-" + slug;
    }
}
