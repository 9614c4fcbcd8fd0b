package io.lazuli.volume.snapshot;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/** Reads a stored directory. Its names are valid and ascend, so none leads outside and none comes twice. */
final class Listing {

    private record Open(int level, Decoder items) {}

    private final Chunk.Source source;
    private final byte[] firstName;
    private final Deque<Open> path = new ArrayDeque<>();
    private byte[] lastName = Names.NONE;

    /** @param firstName entries before it are skipped */
    Listing(Chunk.Source source, StoredEntry directory, byte[] firstName) throws IOException {
        this.source = source;
        this.firstName = firstName;
        descend(directory.content());
    }

    /** For a walk. @param depth of the directory; 0 for the top */
    static Listing of(Chunk.Source source, StoredEntry directory, int depth) throws IOException {
        Decoder.require(depth < Limits.MAX_DEPTH || directory.content() == null, "its directories are too deep");
        return new Listing(source, directory, Names.NONE);
    }

    /** Null at the end. */
    StoredEntry next() throws IOException {
        Tasks.checkInterrupt();
        while (!path.isEmpty()) {
            Open open = path.peek();
            if (!open.items.hasMore()) {
                path.pop();
            } else if (open.level > 0) {
                byte[] lastOfChild = open.items.bytes(Limits.MAX_NAME_BYTES);
                Chunk child = open.items.chunk(open.level - 1);
                Decoder.require(child != null, "a part of a directory is empty");
                if (Names.ORDER.compare(lastOfChild, firstName) >= 0) {
                    descend(child);
                }
            } else {
                StoredEntry entry = StoredEntry.decode(open.items);
                Decoder.require(Names.isValid(entry.name()) && Names.ORDER.compare(lastName, entry.name()) < 0,
                        "a name is not valid or out of order");
                lastName = entry.name();
                if (Names.ORDER.compare(lastName, firstName) >= 0) {
                    return entry;
                }
            }
        }
        return null;
    }

    private void descend(Chunk chunk) throws IOException {
        if (chunk != null) {
            path.push(new Open(chunk.level(), new Decoder(source.read(chunk))));
        }
    }
}
