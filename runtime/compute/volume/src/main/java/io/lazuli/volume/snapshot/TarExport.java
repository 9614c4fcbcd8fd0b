package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.linux.Modes;
import io.lazuli.volume.snapshot.tar.TarEntry;
import io.lazuli.volume.snapshot.tar.TarWriter;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Writes a part of a snapshot as a tar stream. A directory itself is the entry {@code ./}. */
final class TarExport {

    /** Paths share their beginnings, because those of all hard links are kept. */
    private record Member(Member parent, byte[] name) {

        byte[] path() {
            return parent == null ? name : Names.join(parent.path(), name);
        }
    }

    private final Chunk.Source source;
    private final ContentStream out;
    private final Map<Long, Member> firstOfGroup = new HashMap<>();

    TarExport(Chunk.Source source, ContentStream out) {
        this.source = source;
        this.out = out;
    }

    void write(StoredEntry top) throws IOException {
        write(new Member(null, top.type() == Modes.DIRECTORY ? Names.NONE : top.name()), top, 0);
        out.writeZeros(TarWriter.END_BYTES);
        out.flush();
    }

    private void write(Member member, StoredEntry entry, int depth) throws IOException {
        Member first = entry.linkGroup() == 0 ? null : firstOfGroup.putIfAbsent(entry.linkGroup(), member);
        byte[] path = member.path();
        if (first != null) {
            writeHeader(path, TarEntry.HARD_LINK, entry, first.path());
        } else if (entry.type() == Modes.FILE) {
            writeHeader(path, TarEntry.FILE, entry, Names.NONE);
            out.writeFile(entry);
            out.writeZeros(TarWriter.paddingBytes(entry.lengthBytes()));
        } else if (entry.type() == Modes.DIRECTORY) {
            writeHeader(Names.join(depth == 0 ? new byte[] {'.'} : path, Names.NONE), TarEntry.DIRECTORY, entry, Names.NONE);
            Listing listing = Listing.of(source, entry, depth);
            for (StoredEntry child = listing.next(); child != null; child = listing.next()) {
                write(new Member(member, child.name()), child, depth + 1);
            }
        } else {
            writeHeader(path, entry.type() == Modes.LINK ? TarEntry.LINK : TarEntry.PIPE, entry, entry.target());
        }
    }

    private void writeHeader(byte[] path, char type, StoredEntry entry, byte[] target) throws IOException {
        out.write(TarWriter.header(new TarEntry(path, type, entry.mode() & Modes.PERMISSIONS, entry.mtimeNanos(),
                type == TarEntry.FILE ? entry.lengthBytes() : 0, target, entry.owner().imageUid(), entry.owner().imageGid(),
                type == TarEntry.HARD_LINK ? Map.of() : TarAttributes.recordsOf(entry))));
    }
}
