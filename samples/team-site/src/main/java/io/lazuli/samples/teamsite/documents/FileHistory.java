package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.documents.Provenance.FileRef;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the storage has under one path.
 *
 * @param versions the newest first
 * @param current empty if there is no blob. It may be a copy that is not finished
 */
record FileHistory(List<Library.Version> versions, Optional<Library.Version> current) {

    boolean holds(FileRef file) {
        return current.filter(blob -> blob.provenance().file().equals(file)).isPresent();
    }

    /** The newest first. */
    Stream<Library.Version> contents() {
        return Stream.concat(current.stream(), versions.stream());
    }

    /** The last content of a file that has ended. */
    Optional<Library.Version> endOf(FileRef file) {
        return versions.stream().filter(version -> version.provenance().file().equals(file))
                .filter(version -> version.provenance().deletion().isPresent()).findFirst();
    }

    /** As the file began. */
    Optional<Provenance> startOf(FileRef file) {
        return contents().map(Library.Version::provenance).filter(content -> content.file().equals(file))
                .reduce((newer, older) -> older);
    }

    /** Whether a content that was written at that time or later has been overwritten. */
    boolean hasOverwritten(Instant since) {
        return versions.stream().anyMatch(
                version -> version.provenance().deletion().isEmpty() && !version.writtenAt().isBefore(since));
    }
}
