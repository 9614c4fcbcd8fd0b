package io.lazuli.spec.web;

/** Names one {@link WebCatalog}, so that a message need not carry it. A later catalog has a greater id. */
public record CatalogId(long controllerEpoch, long version) implements Comparable<CatalogId> {

    /** The id of {@link WebCatalog#UNKNOWN}. */
    public static final CatalogId UNKNOWN = new CatalogId(0, 0);

    public boolean isNewerThan(CatalogId other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(CatalogId other) {
        return controllerEpoch != other.controllerEpoch
                ? Long.compare(controllerEpoch, other.controllerEpoch) : Long.compare(version, other.version);
    }
}
