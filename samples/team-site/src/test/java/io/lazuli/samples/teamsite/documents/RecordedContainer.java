package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.documents.Provenance.Deletion;
import io.lazuli.samples.teamsite.documents.Provenance.FileRef;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A container in memory, with the provenance that the storage records. Its time passes only when it is told to. */
final class RecordedContainer {

    private final Map<String, Library.Version> current = new HashMap<>();
    private final Map<String, List<Library.Version>> versions = new HashMap<>();
    private Instant now = Instant.parse("2030-01-31T12:00:00Z");

    void pause(Duration length) {
        now = now.plus(length);
    }

    boolean has(String path) {
        return current.containsKey(path);
    }

    void put(String author, String path) {
        Library.Version replaced = current.get(path);
        if (replaced == null) {
            create(author, path, Optional.empty());
            return;
        }
        keep(replaced);
        Provenance was = replaced.provenance();
        store(new Provenance(was.file(), was.createdAt(), author, was.moveSource(), was.moveSourceEtag(), Optional.empty()));
    }

    void delete(String author, String path) {
        end(author, path, Optional.empty());
    }

    void move(String author, String from, String to) {
        copyForMove(author, from, to);
        end(author, from, Optional.of(fileAt(to)));
    }

    /** The first step of a move. */
    void copyForMove(String author, String from, String to) {
        if (has(to)) {
            delete(author, to);
        }
        create(author, to, Optional.of(current.get(from)));
    }

    /** As the end of their 30 days does. */
    void dropVersions(String path) {
        versions.remove(path);
    }

    FileRef fileAt(String path) {
        return current.get(path).provenance().file();
    }

    /** The entry that a catalog writes for the blob as it is now. */
    Document document(String path, boolean withId) {
        Library.Version blob = current.get(path);
        return new Document(1, 1, path, blob.etag(), 0, "", blob.writtenAt().atOffset(ZoneOffset.UTC), null, "", 1, 0, null, "",
                null, 0, "", false, withId ? fileAt(path).id() : "");
    }

    FileTrail.Outcome follow(Document document) {
        return new FileTrail(this::history, now).follow(document);
    }

    FileHistory history(String path) {
        return new FileHistory(List.copyOf(versions.getOrDefault(path, List.of())), Optional.ofNullable(current.get(path)));
    }

    private void create(String author, String path, Optional<Library.Version> source) {
        pause(Duration.ofMillis(1));
        store(new Provenance(new FileRef(path, now.toString()), now, author, source.map(blob -> blob.provenance().file()),
                source.map(Library.Version::etag).orElse(""), Optional.empty()));
    }

    private void store(Provenance provenance) {
        pause(Duration.ofMillis(1));
        String path = provenance.file().path();
        current.put(path, new Library.Version(path, now.toString(), "etag " + now, 0, provenance));
    }

    private void end(String author, String path, Optional<FileRef> movedTo) {
        pause(Duration.ofMillis(1));
        Library.Version last = current.remove(path);
        Provenance was = last.provenance();
        keep(new Library.Version(path, last.id(), last.etag(), 0, new Provenance(was.file(), was.createdAt(), was.author(),
                was.moveSource(), was.moveSourceEtag(), Optional.of(new Deletion(now, author, movedTo)))));
    }

    private void keep(Library.Version version) {
        versions.computeIfAbsent(version.path(), path -> new ArrayList<>()).addFirst(version);
    }
}
