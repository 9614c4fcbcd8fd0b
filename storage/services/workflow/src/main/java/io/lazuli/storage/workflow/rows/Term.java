package io.lazuli.storage.workflow.rows;

import io.lazuli.kernel.files.Sha256;
import io.lazuli.storage.workflow.proto.Head;
import java.nio.ByteBuffer;
import java.util.stream.Stream;

/** A name, a tag or a parent by which workflows are indexed, as the start of its SHA-256. A durable format. */
public record Term(long high, long low) {

    static final int BYTES = 2 * Long.BYTES;

    /** Names that {@link String#equalsIgnoreCase} calls equal have the same term. */
    public static Term ofName(String name) {
        StringBuilder folded = new StringBuilder("name ");
        name.codePoints().forEach(point -> folded.appendCodePoint(Character.toLowerCase(Character.toUpperCase(point))));
        return of(folded.toString());
    }

    public static Term ofTag(String key, String value) {
        return of("tag " + key.length() + " " + key + value);
    }

    /** It also has the children of earlier workflows with that id. {@link Ancestry} tells them apart. */
    public static Term ofParent(String id) {
        return of("parent " + id);
    }

    static Stream<Term> of(Head head) {
        Stream<Term> own = head.hasParent() ? Stream.of(ofName(head.getName()), ofParent(head.getParent().getId()))
                : Stream.of(ofName(head.getName()));
        return Stream.concat(own, head.getTagsMap().entrySet().stream().map(tag -> ofTag(tag.getKey(), tag.getValue())));
    }

    private static Term of(String text) {
        ByteBuffer digest = ByteBuffer.wrap(Sha256.bytesOf(text));
        return new Term(digest.getLong(), digest.getLong());
    }
}
