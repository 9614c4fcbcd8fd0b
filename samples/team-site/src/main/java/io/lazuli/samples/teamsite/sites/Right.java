package io.lazuli.samples.teamsite.sites;

/** What a member may do in a site. Each right includes those before it. */
public enum Right {
    READ("Read", "blob-data-reader"),
    EDIT("Edit", "blob-data-contributor"),
    OWN("Own", "blob-data-owner");

    private final String label;
    private final String dataRole;

    Right(String label, String dataRole) {
        this.label = label;
        this.dataRole = dataRole;
    }

    public String label() {
        return label;
    }

    /** The same right on the library's container. */
    String dataRole() {
        return dataRole;
    }

    public boolean includes(Right other) {
        return compareTo(other) >= 0;
    }
}
