package io.lazuli.storage.partition.blob;

/**
 * A blob of this cloud that is copied; whoever asks has been found to be allowed to read it.
 *
 * @param etag of the blob from which the copy's headers were taken; null if any will do
 */
public record BlobSource(String account, String container, BlobTarget target, String etag) {

    public BlobSource(String account, String container, BlobTarget target) {
        this(account, container, target, null);
    }
}
