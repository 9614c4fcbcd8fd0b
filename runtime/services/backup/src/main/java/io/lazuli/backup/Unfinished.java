package io.lazuli.backup;

import io.lazuli.backup.destination.Destination;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The empty file {@code unfinished/SERIES-RUN}: a backup is under way or was interrupted, and its packs are to be spared.
 *
 * @param begun by the destination's clock
 */
record Unfinished(String series, String run, Instant begun) {

    private static final Pattern FILE = Pattern.compile("unfinished/([0-9a-f]{16})-([0-9a-f]{16})");

    static void write(Destination destination, String series, String run) {
        destination.write(fileOf(series, run), new byte[0]);
    }

    static List<Unfinished> list(Destination destination) {
        List<Unfinished> notes = new ArrayList<>();
        for (Destination.Listed file : destination.list("unfinished")) {
            Matcher name = FILE.matcher(file.name());
            if (name.matches()) {
                notes.add(new Unfinished(name.group(1), name.group(2), file.modified()));
            }
        }
        return notes;
    }

    void delete(Destination destination) {
        destination.delete(fileOf(series, run));
    }

    private static String fileOf(String series, String run) {
        return "unfinished/" + series + "-" + run;
    }
}
