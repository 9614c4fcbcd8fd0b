package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.documents.Provenance.Deletion;
import io.lazuli.samples.teamsite.documents.Provenance.FileRef;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Follows a document's file through the moves and saves that the storage has recorded. It never compares contents. Where the
 * record ends, the file is gone. An instance remembers the histories that it has read, so it serves one decision.
 */
final class FileTrail {

    /** So long a program may take to put the new content in the place of a file that it has renamed, or written ahead for. */
    static final Duration SAVE_BY_RENAME = Duration.ofMinutes(10);

    /** So long it may take to write a file again that it has deleted. */
    private static final Duration SAVE_BY_DELETION = Duration.ofMinutes(1);
    /** Moves and saves since the catalog has last seen a document. */
    private static final int MAX_STEPS = 1_000;
    /** Names that a file passes on the way back to where it began, or on through temporary ones. */
    private static final int MAX_NAMES = 64;

    sealed interface Outcome {}

    /** @param steps that have led there, the first one first */
    record Found(FileRef file, List<Step> steps) implements Outcome {

        boolean leadsThrough(FileRef other) {
            return file.equals(other) || steps.stream().anyMatch(step -> step.left().provenance().file().equals(other));
        }
    }

    /** The file has a temporary name, and its own is free. */
    record BeingSaved() implements Outcome {}

    /** @param author who has deleted it; may be empty */
    record Gone(String author) implements Outcome {}

    /** @param left the last content of the file that the document has left */
    record Step(Library.Version left, boolean saved) {

        String author() {
            return left.provenance().deletion().orElseThrow().author();
        }
    }

    private final Function<String, FileHistory> storage;
    private final Map<String, FileHistory> read = new HashMap<>();
    private final Instant now;

    FileTrail(Function<String, FileHistory> storage, Instant now) {
        this.storage = storage;
        this.now = now;
    }

    FileHistory history(String path) {
        return read.computeIfAbsent(path, storage);
    }

    /**
     * Paths are read one after the other, so a save or move in between can look like an end. A second reading has both halves.
     */
    Outcome follow(Document document) {
        Outcome first = trace(document);
        if (first instanceof Gone && !document.deleted() && read.size() > 1) {
            read.clear();
            return trace(document);
        }
        return first;
    }

    private Outcome trace(Document document) {
        FileRef file = fileOf(document);
        List<Step> steps = new ArrayList<>();
        while (!history(file.path()).holds(file)) {
            Optional<Library.Version> last = history(file.path()).endOf(file);
            if (last.isEmpty() || steps.size() == MAX_STEPS) {
                return new Gone("");
            }
            Deletion deletion = last.get().provenance().deletion().orElseThrow();
            String home = file.path();
            Optional<FileRef> moved = deletion.movedTo().filter(target -> isByRole(deletion) || !isAside(target.path(), home));
            Optional<FileRef> saved = moved.isPresent() ? Optional.empty() : savedAs(last.get().provenance(), deletion);
            Optional<FileRef> next = moved.or(() -> saved).or(() -> deletion.movedTo().flatMap(aside -> beyond(aside, home)));
            if (next.isPresent() && moved.isEmpty() && saved.isEmpty() && isAside(next.get().path(), home)) {
                if (history(home).current().isEmpty() && now.isBefore(deletion.at().plus(SAVE_BY_RENAME))) {
                    return new BeingSaved();
                }
                next = next.filter(aside -> !TemporaryNames.isTemporary(aside.path()));
            }
            if (next.isEmpty()) {
                return new Gone(deletion.author());
            }
            steps.add(new Step(last.get(), saved.isPresent()));
            file = next.get();
        }
        return new Found(file, steps);
    }

    /** The files that moves may have made this one of, the latest first. Only {@link #follow} tells whether they have. */
    private List<FileRef> sourcesOf(Provenance start) {
        List<FileRef> sources = new ArrayList<>();
        for (Optional<FileRef> source = start.moveSource(); source.isPresent() && sources.size() < MAX_NAMES;
                source = startOf(source.get()).flatMap(Provenance::moveSource)) {
            sources.add(source.get());
        }
        return sources;
    }

    /** The same, and those of the path's earlier files, since a save may have followed a move. */
    List<FileRef> sourcesAt(Provenance present) {
        Stream<Provenance> earlier = present.moveSource().stream()
                .flatMap(any -> history(present.file().path()).versions().stream())
                .map(Library.Version::provenance)
                .filter(file -> file.moveSource().filter(source -> !TemporaryNames.mayBeTemporary(source.path())).isPresent());
        return Stream.concat(Stream.of(present), earlier.limit(1)).flatMap(file -> sourcesOf(file).stream()).distinct().toList();
    }

    private Optional<Provenance> startOf(FileRef file) {
        return history(file.path()).startOf(file);
    }

    /**
     * An ETag names one content under its path, so it goes first. An entry from before the storage had ids may have an outdated
     * one. It is then of the last file that had begun when the catalog saw it.
     */
    private FileRef fileOf(Document document) {
        FileHistory history = history(document.path());
        Instant seen = document.writtenAt().toInstant().plusSeconds(1);
        Stream<Library.Version> same = history.contents().filter(content -> content.etag().equals(document.etag()));
        Stream<Library.Version> begun = history.contents().filter(content -> content.provenance().createdAt().isBefore(seen))
                .limit(document.fileId().isEmpty() && !document.deleted() ? 1 : 0);
        return Stream.concat(same, begun).map(content -> content.provenance().file()).findFirst().orElse(document.file());
    }

    /** A role, such as the site itself, acts for many users and saves nothing by rename. */
    private static boolean isByRole(Deletion deletion) {
        return deletion.author().startsWith("deployment/");
    }

    /** A folder may move with a file that has a doubtful name, such as {@code 20300131}. */
    private static boolean isAside(String path, String home) {
        return TemporaryNames.isTemporary(path) && !TemporaryNames.isTemporary(home)
                || TemporaryNames.mayBeTemporary(path) && !TemporaryNames.mayBeTemporary(home);
    }

    /** Where a file with a temporary name is now, or the first lasting name that it has got. Empty if it is deleted. */
    private Optional<FileRef> beyond(FileRef aside, String home) {
        Optional<FileRef> file = Optional.of(aside);
        for (int step = 0; step < MAX_NAMES && file.isPresent(); step++) {
            FileHistory history = history(file.get().path());
            if (!isAside(file.get().path(), home) || history.holds(file.get())) {
                return file;
            }
            file = history.endOf(file.get()).flatMap(last -> last.provenance().deletion()).flatMap(Deletion::movedTo);
        }
        return Optional.empty();
    }

    /** The next file of that name, if the same user's program has saved the document as it. */
    private Optional<FileRef> savedAs(Provenance ended, Deletion deletion) {
        String home = ended.file().path();
        if (deletion.author().isEmpty() || isByRole(deletion)) {
            return Optional.empty();
        }
        // A Mac gives the new content the name in its own Unicode form.
        return BlobPaths.spellings(home).stream().flatMap(path -> history(path).contents()).map(Library.Version::provenance)
                .filter(later -> later.createdAt().isAfter(later.file().path().equals(home) ? ended.createdAt() : deletion.at()))
                .min(Comparator.comparing(Provenance::createdAt)).flatMap(next -> startOf(next.file()))
                .filter(next -> next.author().equals(deletion.author()) && isNewContent(next, ended, deletion))
                .map(Provenance::file);
    }

    /** False if the file has come too late, or if it may have been another document before. */
    private boolean isNewContent(Provenance next, Provenance ended, Deletion deletion) {
        String home = ended.file().path();
        List<FileRef> sources = sourcesOf(next);
        Optional<FileRef> lasting = sources.stream()
                .filter(source -> !isAside(source.path(), home) && !source.path().startsWith(home + ".")).findFirst();
        Optional<Provenance> draft = (sources.isEmpty() ? Optional.of(next) : startOf(sources.getLast()))
                .filter(file -> file.author().equals(deletion.author()))
                .filter(file -> TemporaryNames.isTemporary(file.file().path())
                        || file.createdAt().isAfter(deletion.at().minus(SAVE_BY_RENAME)));
        boolean own = lasting.map(source -> wasSavedAs(source, ended)).orElse(draft.isPresent());
        boolean prepared = deletion.movedTo().isPresent()
                || draft.filter(file -> file.createdAt().isBefore(deletion.at())).isPresent();
        return own && next.createdAt().isBefore(deletion.at().plus(prepared ? SAVE_BY_RENAME : SAVE_BY_DELETION));
    }

    /** A program that takes a save back puts the earlier file in its place again. */
    private boolean wasSavedAs(FileRef earlier, Provenance later) {
        return history(earlier.path()).endOf(earlier).map(Library.Version::provenance)
                .filter(last -> last.createdAt().isBefore(later.createdAt()))
                .flatMap(last -> savedAs(last, last.deletion().orElseThrow())).equals(Optional.of(later.file()));
    }
}
