package io.lazuli.fabric.service.blobs;

import java.util.Optional;

/**
 * How far a container has been read. All before it is in the role's queue, or has been.
 *
 * @param cursor of its changes; empty until one has been taken
 * @param listing where the list of all blobs goes on, an empty text at its start; absent when all are listed
 */
record Position(String cursor, Optional<String> listing) {

    static final Position START = new Position("", Optional.of(""));

    static Position parse(String text) {
        String[] parts = text.split(" ", 2);
        return new Position(parts[0], parts.length == 1 ? Optional.empty() : Optional.of(parts[1]));
    }

    /** The stored form. A cursor has no space. */
    String toText() {
        return cursor + listing.map(marker -> " " + marker).orElse("");
    }
}
