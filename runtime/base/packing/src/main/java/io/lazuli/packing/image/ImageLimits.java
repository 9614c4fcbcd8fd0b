package io.lazuli.packing.image;

/** What an image may be at most. */
public final class ImageLimits {

    /** Of an index, a manifest or a configuration. Registries have the same limit for the first two. */
    public static final int MAX_DOCUMENT_BYTES = 4 << 20;
    /** Docker builds no deeper image. */
    public static final int MAX_LAYERS = 128;
    /** It keeps sums from overflowing. A cloud has its own, lower limit for images. */
    static final long MAX_BLOB_BYTES = 1L << 40;
    /** The indexes and manifests that are read for one reference. */
    static final int MAX_DOCUMENTS = 32;
    /** Of all documents of one reference, which are in the heap together. */
    static final int MAX_ALL_DOCUMENTS_BYTES = 16 << 20;
    /** A tree of JSON takes far more heap than its text. */
    static final int MAX_JSON_TOKENS = 100_000;

    private ImageLimits() {}
}
