package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.lazuli.kernel.files.ChecksummedText;
import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.files.StoredFiles;
import io.lazuli.storage.store.raft.StoredLog.Position;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A file in each snapshot from format 8 on, as {@link ChecksummedText}. Its first line repeats what the library's description and
 * the applied index say, which have no checksum. Each further line is a term and an index of the {@link TermHistory}.
 */
final class SnapshotSeal {

    static final String FILE = "seal";

    private SnapshotSeal() {}

    static void write(Path snapshot, SnapshotMeta meta, long appliedIndex, List<Position> terms) throws IOException {
        StringBuilder text = new StringBuilder(description(meta, appliedIndex));
        terms.forEach(entry -> text.append(entry.term()).append(' ').append(entry.index()).append('\n'));
        DurableFiles.replace(snapshot.resolve(FILE), ChecksummedText.wrap(text.toString()));
    }

    /**
     * @return the terms
     * @throws DamagedFileException if the seal is damaged, or was made for another description
     */
    static List<Position> read(Path snapshot, SnapshotMeta meta, long appliedIndex) throws IOException {
        Path file = snapshot.resolve(FILE);
        String text = ChecksummedText.unwrap(StoredFiles.readText(file))
                .orElseThrow(() -> new DamagedFileException(file, "its checksum is wrong"));
        if (!text.startsWith(description(meta, appliedIndex))) {
            throw new DamagedFileException(snapshot, "its description or applied index is not the one in its seal");
        }
        return text.lines().skip(1).map(line -> line.split(" "))
                .map(words -> new Position(Long.parseLong(words[0]), Long.parseLong(words[1])))
                .toList();
    }

    private static String description(SnapshotMeta meta, long appliedIndex) {
        return meta.getLastIncludedTerm() + " " + meta.getLastIncludedIndex() + " " + appliedIndex
                + " voters=" + String.join(",", meta.getPeersList())
                + " former=" + String.join(",", meta.getOldPeersList()) + "\n";
    }
}
