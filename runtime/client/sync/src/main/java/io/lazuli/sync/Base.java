package io.lazuli.sync;

import java.time.Instant;

/**
 * What both sides had when they last agreed.
 *
 * @param sha256 of the bytes; empty for a folder
 * @param fingerprint of the local file while it had those bytes
 * @param attributes that need not be sent
 * @param md5 as the blob named it; it only helps to find a similar file
 */
record Base(String etag, String sha256, FileFingerprint fingerprint, Remote.Attributes attributes, String md5) {

    static Base ofFolder(String etag) {
        FileFingerprint none = new FileFingerprint(0, Instant.EPOCH, Instant.EPOCH, 0, false, Instant.EPOCH);
        return new Base(etag, "", none, none.attributes(), "");
    }

    static Base of(Remote.Blob blob, String sha256, FileFingerprint fingerprint) {
        return new Base(blob.etag(), sha256, fingerprint, fingerprint.attributes(), blob.md5());
    }

    boolean isFolder() {
        return sha256.isEmpty();
    }

    Base with(FileFingerprint newFingerprint) {
        return new Base(etag, sha256, newFingerprint, attributes, md5);
    }

    Base with(String newEtag, Remote.Attributes newAttributes) {
        return new Base(newEtag, sha256, fingerprint, newAttributes, md5);
    }
}
