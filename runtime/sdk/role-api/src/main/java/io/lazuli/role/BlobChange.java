package io.lazuli.role;

import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What has happened to a blob, as a {@link QueueRole} with the key {@code blobs} gets it. The blob may have changed again since.
 *
 * @param name the whole name of the blob, with the prefix
 * @param etag after the change, without quotation marks, as the Azure SDK for Java has it; empty if the blob was deleted
 * @param length in bytes after the change; 0 if the blob was deleted
 */
public record BlobChange(String container, String name, Kind kind, String etag, long length) {

    /** A change of metadata, headers or tags is none of these. */
    public enum Kind {
        /** The blob is new or has other bytes, or it was found when all blobs were listed. */
        WRITTEN,
        DELETED
    }

    /** Quotation marks and backslashes are always escaped by their number, so a string ends at the first quotation mark. */
    private static final Pattern TEXT = Pattern.compile("\\{\"container\":\"([^\"]*)\",\"name\":\"([^\"]*)\","
            + "\"kind\":\"(written|deleted)\",\"etag\":\"([^\"]*)\",\"length\":(-?\\d{1,19})}");
    private static final Pattern TO_ESCAPE = Pattern.compile("[\"\\\\\\p{Cc}\\p{Cs}\\x{FFFE}\\x{FFFF}]");
    private static final Pattern ESCAPED = Pattern.compile("\\\\u(\\p{XDigit}{4})");

    /** No component may be null. */
    public BlobChange {
        Objects.requireNonNull(container, "container");
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(etag, "etag");
    }

    /** The text of its message: one line of JSON. */
    public String toText() {
        return "{\"container\":\"" + escape(container) + "\",\"name\":\"" + escape(name) + "\",\"kind\":\""
                + kind.name().toLowerCase(Locale.ROOT) + "\",\"etag\":\"" + escape(etag) + "\",\"length\":" + length + "}";
    }

    static BlobChange parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalStateException("the message is no change of a blob; only a role with the key 'blobs' gets those");
        }
        return new BlobChange(unescape(parts.group(1)), unescape(parts.group(2)),
                Kind.valueOf(parts.group(3).toUpperCase(Locale.ROOT)), unescape(parts.group(4)), Long.parseLong(parts.group(5)));
    }

    private static String escape(String text) {
        return TO_ESCAPE.matcher(text).replaceAll(found -> "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)));
    }

    private static String unescape(String text) {
        return ESCAPED.matcher(text).replaceAll(
                found -> Matcher.quoteReplacement(String.valueOf((char) HexFormat.fromHexDigits(found.group(1)))));
    }
}
