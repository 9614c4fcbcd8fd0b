package io.lazuli.samples.guestbook;

import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_UNSUPPORTED_TYPE;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;

/** An upload that begins like a picture. Only workers decode it: that takes time and memory, and can go wrong. */
record Picture(String contentType, byte[] content) {

    /** In Base64 and with the longest texts this stays below 1 MiB, up to which the gateway can repeat a request. */
    static final int MAX_BYTES = 700 * 1024;

    /** Takes both alphabets of Base64, and line breaks. */
    static Picture ofBase64(String text) {
        byte[] content;
        try {
            content = Base64.getUrlDecoder().decode(text.replace('+', '-').replace('/', '_').replace("\r", "").replace("\n", ""));
        } catch (IllegalArgumentException e) {
            throw new Refusal(HTTP_BAD_REQUEST, "The picture is not in Base64.");
        }
        if (content.length > MAX_BYTES) {
            throw tooLarge();
        }
        String contentType = switch (HexFormat.of().formatHex(content, 0, Math.min(3, content.length))) {
            case "ffd8ff" -> "image/jpeg";
            case "89504e" -> "image/png";
            case "474946" -> "image/gif";
            default -> throw new Refusal(HTTP_UNSUPPORTED_TYPE, "The picture must be a JPEG, PNG or GIF.");
        };
        return new Picture(contentType, content);
    }

    static Refusal tooLarge() {
        return new Refusal(HTTP_ENTITY_TOO_LARGE, "That is too large. A picture has at most " + MAX_BYTES / 1024 + " KiB.");
    }

    /** Blobs are named after it, so no upload can replace another picture. */
    String digest() {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
