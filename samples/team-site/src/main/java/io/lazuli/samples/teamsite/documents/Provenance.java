package io.lazuli.samples.teamsite.documents;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What the storage vouches for about one content of a blob. No client can set any of it. Texts are empty where it tells nothing,
 * which is everywhere during an upgrade.
 *
 * @param file lasts through overwrites. A blob that is created again, copied or moved is another file
 * @param author of this content, such as {@code user/ada}
 * @param moveSource the file that a move has copied to make this one. Only that file's deletion proves the move
 * @param deletion of the file, if this was its last content
 */
record Provenance(FileRef file, Instant createdAt, String author, Optional<FileRef> moveSource, String moveSourceEtag,
        Optional<Deletion> deletion) {

    /** A file. Its id is unique only under its path. */
    record FileRef(String path, String id) {}

    record Deletion(Instant at, String author, Optional<FileRef> movedTo) {}

    /** @param facts by their names in a list of blobs; null for those that are absent */
    static Provenance of(String path, UnaryOperator<String> facts) {
        UnaryOperator<String> text = name -> URLDecoder.decode(Objects.toString(facts.apply(name), ""), StandardCharsets.UTF_8);
        return new Provenance(new FileRef(path, text.apply("FileId")), time(facts, "CreatedAt").orElse(Instant.EPOCH),
                text.apply("Author"), file(text, "MoveSource"), text.apply("MoveSourceEtag"),
                time(facts, "DeletedAt").map(at -> new Deletion(at, text.apply("DeletedBy"), file(text, "MovedTo"))));
    }

    private static Optional<Instant> time(UnaryOperator<String> facts, String name) {
        return Optional.ofNullable(facts.apply(name)).map(Instant::parse);
    }

    private static Optional<FileRef> file(UnaryOperator<String> text, String name) {
        return Optional.of(new FileRef(text.apply(name), text.apply(name + "Id"))).filter(file -> !file.id().isEmpty());
    }
}
