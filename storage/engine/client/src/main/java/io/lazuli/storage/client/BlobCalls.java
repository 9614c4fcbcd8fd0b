package io.lazuli.storage.client;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.OptionalInt;

/**
 * The requests of the blob service that Lazuli itself sends ("Blob service REST API" of the Azure Storage reference). Each can be
 * repeated. A {@code path} is what {@link #path} gives, or empty for the container that the endpoint names.
 */
public final class BlobCalls {

    private BlobCalls() {}

    /** Encodes {@code CONTAINER/NAME}, or a name behind an endpoint that has the container. */
    public static String path(String name) {
        return "/" + encode(name).replace("%2F", "/");
    }

    public static StorageRequest createContainer(String path) {
        return StorageRequest.of("PUT", path + "?restype=container");
    }

    /**
     * One page of a container's blobs, for {@link BlobXml#page}.
     *
     * @param delimiter empty for all blobs
     * @param marker empty for the first page
     * @param maxBlobs empty to leave it to the service
     */
    public static StorageRequest list(String path, String prefix, String delimiter, String marker, OptionalInt maxBlobs) {
        return StorageRequest.of("GET", path + "?restype=container&comp=list"
                + (maxBlobs.isEmpty() ? "" : "&maxresults=" + maxBlobs.getAsInt()) + "&prefix=" + encode(prefix)
                + (delimiter.isEmpty() ? "" : "&delimiter=" + encode(delimiter))
                + (marker.isEmpty() ? "" : "&marker=" + encode(marker)));
    }

    /** Writes the first bytes of the array as a whole block blob. The service checks their digest. */
    public static StorageRequest put(String path, byte[] bytes, int lengthBytes) {
        MessageDigest digest = md5();
        digest.update(bytes, 0, lengthBytes);
        return StorageRequest.of("PUT", path).with("x-ms-blob-type", "BlockBlob")
                .with("Content-MD5", Base64.getEncoder().encodeToString(digest.digest())).withBody(bytes, lengthBytes);
    }

    /** The digest is Base64. */
    public static StorageRequest putBlock(String path, String id, byte[] bytes, String md5) {
        return block(path, id, bytes).with("Content-MD5", md5);
    }

    /** The same with the protocol's cheaper checksum, which is Base64 too. */
    public static StorageRequest putBlockWithCrc64(String path, String id, byte[] bytes, String crc64) {
        return block(path, id, bytes).with("x-ms-content-crc64", crc64);
    }

    private static StorageRequest block(String path, String id, byte[] bytes) {
        return StorageRequest.of("PUT", path + "?comp=block&blockid=" + encode(id)).withBody(bytes, bytes.length);
    }

    /** Makes a blob of these blocks. The digest is Base64, and of the whole blob. */
    public static StorageRequest commit(String path, List<String> blockIds, String md5) {
        StringBuilder xml = new StringBuilder("<?xml version=\"1.0\" encoding=\"utf-8\"?><BlockList>");
        blockIds.forEach(id -> xml.append("<Latest>").append(id).append("</Latest>"));
        byte[] body = xml.append("</BlockList>").toString().getBytes(StandardCharsets.UTF_8);
        return StorageRequest.of("PUT", path + "?comp=blocklist").with("x-ms-blob-content-md5", md5).withBody(body, body.length);
    }

    /** For {@link BlobXml#blockLengths}. */
    public static StorageRequest uncommittedBlocks(String path) {
        return StorageRequest.of("GET", path + "?comp=blocklist&blocklisttype=uncommitted");
    }

    public static StorageRequest properties(String path) {
        return StorageRequest.of("HEAD", path);
    }

    /** Reads at most so many bytes, which is at least one. */
    public static StorageRequest range(String path, long offset, int maxBytes) {
        return StorageRequest.of("GET", path).with("x-ms-range", "bytes=" + offset + "-" + (offset + maxBytes - 1));
    }

    /** Deletes the blob's snapshots too. */
    public static StorageRequest delete(String path) {
        return StorageRequest.of("DELETE", path).with("x-ms-delete-snapshots", "include");
    }

    /** Begins a copy. The source is a URL with its signature. */
    public static StorageRequest copy(String source, String path) {
        return StorageRequest.of("PUT", path).with("x-ms-copy-source", source);
    }

    /** A new digest of the kind that the protocol uses. */
    public static MessageDigest md5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has MD5", e);
        }
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
