package io.lazuli.sync;

import java.util.Optional;

/** An action with all that it was decided from. */
record Job(Action action, Entry entry, Local local) {

    /**
     * What a job has brought about.
     *
     * @param base the new record of the name; empty if it has none now
     * @param written the blob as this job has left it, if it has written
     * @param learned the blob, if it has turned out to be no file
     * @param other the same for the other name of a rename
     */
    record Outcome(Optional<Base> base, Optional<Remote.Item> written, Optional<Remote.Item> learned, Optional<SyncEvent> event,
            Optional<Outcome> other) {

        static Outcome of(Optional<Base> base) {
            return new Outcome(base, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        }

        static Outcome of(Base base) {
            return of(Optional.of(base));
        }

        Outcome wrote(String name, Remote.Kind kind, String etag, long length) {
            return new Outcome(base, Optional.of(new Remote.Item(name, kind, etag, length)), learned, event, other);
        }

        Outcome telling(SyncEvent told) {
            return new Outcome(base, written, learned, Optional.of(told), other);
        }

        Outcome with(Outcome ofOtherName) {
            return new Outcome(base, written, learned, event, Optional.of(ofOtherName));
        }
    }

    String name() {
        return entry.name();
    }

    Optional<FileFingerprint> fingerprint() {
        return local instanceof Local.File file ? Optional.of(file.fingerprint()) : Optional.empty();
    }

    /** While this stays the same, neither side has changed. */
    String premise() {
        return fingerprint().map(fingerprint -> Records.nanos(fingerprint.changed()) + " " + fingerprint.inode()).orElse("")
                + "|" + entry.etag().orElse("");
    }

    /** Of what is transferred, read or deleted. */
    long length() {
        return switch (action) {
            case FETCH, YIELD, DELETE_REMOTE -> entry.remote().orElseThrow().length();
            case CHECK, SEND, DELETE_LOCAL -> fingerprint().map(FileFingerprint::length).orElse(0L);
            case NOTHING, REPORT, FORGET, RECORD_FOLDER, SEND_ATTRIBUTES, SEND_FOLDER, FETCH_FOLDER -> 0;
        };
    }
}
