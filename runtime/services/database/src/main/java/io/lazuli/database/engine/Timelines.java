package io.lazuli.database.engine;

import io.lazuli.database.model.Server.DamagedException;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The history files of a copy. PostgreSQL recovers towards the last of a gapless row of them, and a promotion takes the number
 * after it. So skipped numbers get placeholders, and the files of timelines that the WAL has not reached are removed.
 */
final class Timelines {

    private static final String PLACEHOLDER = "# This timeline was skipped.\n";
    private static final int DIGITS = 8;
    private static final Pattern HISTORY_FILE = Pattern.compile("\\p{XDigit}{8}\\.history");

    private final CopyFiles files;
    private History reached;

    /** @param knownTimeline the WAL has a record on it */
    Timelines(CopyFiles files, int knownTimeline) throws IOException {
        this.files = files;
        reached = read(knownTimeline);
    }

    /** The newest timeline that has a whole record on this disk. */
    History reached() throws IOException {
        for (int timeline = reached.timeline() + 1; Files.exists(file(timeline)); timeline++) {
            History history = read(timeline);
            if (history.beginLsn() != 0 && hasRecord(history)) {
                reached = history;
            }
        }
        return reached;
    }

    /** Whether a standby may aim at a timeline that it has not reached. Only a restart changes its aim. */
    boolean hasUnreached() throws IOException {
        return Files.exists(file(reached().timeline() + 1));
    }

    /** The server must be stopped. */
    void removeUnreached() throws IOException {
        int newest = reached().timeline();
        for (Path file : DurableFiles.list(files.wal)) {
            String name = file.getFileName().toString();
            if (HISTORY_FILE.matcher(name).matches() && HexFormat.fromHexDigits(name, 0, DIGITS) > newest) {
                Files.delete(file);
                DurableFiles.sync(files.wal);
            }
        }
    }

    /** Makes the next promotion take this timeline. A placeholder has no parent, so no running standby aims at it. */
    void skipTo(int timeline) throws IOException, InterruptedException {
        for (int skipped = reached().timeline() + 1; skipped < timeline; skipped++) {
            files.writeDurably(file(skipped), PLACEHOLDER);
        }
    }

    private boolean hasRecord(History history) throws IOException {
        try (WalReader reader = new WalReader(files.wal, history.timeline())) {
            if (reader.next(history.beginLsn()).isPresent()) {
                return true;
            }
            // A standby removes a timeline's first segment when it is far beyond it, and all older segments with it.
            String first = WalReader.segmentName(history.beginLsn());
            return DurableFiles.list(files.wal).stream().map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("\\p{XDigit}{24}")).map(name -> name.substring(DIGITS))
                    .min(String::compareTo).filter(oldest -> oldest.compareTo(first) > 0).isPresent();
        }
    }

    private History read(int timeline) throws IOException {
        try {
            return History.parse(timeline, timeline == 1 ? "" : Files.readString(file(timeline), StandardCharsets.ISO_8859_1));
        } catch (NoSuchFileException | NumberFormatException e) {
            throw new DamagedException(file(timeline) + " is missing or damaged");
        }
    }

    private Path file(int timeline) {
        return files.wal.resolve(History.fileName(timeline));
    }
}
