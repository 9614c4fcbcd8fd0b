package io.lazuli.storage.partition.blob;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.partition.properties.BlobKind;

/**
 * What kind of blob an outside source says that it is.
 *
 * @param sequenceNumber of a page blob, otherwise 0
 */
public record SourceKind(BlobKind kind, long sequenceNumber) {

    public static final SourceKind BLOCK = new SourceKind(BlobKind.BLOCK, 0);

    /** What its copy becomes. An older node that took up a copy of pages from outside would end it without writing any. */
    public SourceKind atLevel(int formatLevel) {
        return kind == BlobKind.PAGE && formatLevel < FormatLevel.UPDATES ? BLOCK : this;
    }
}
