package io.lazuli.database.engine;

import io.lazuli.database.model.WalPosition;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The ancestors of a timeline.
 *
 * @param switchPoints where each ancestor was left, oldest first. Timeline 1 and placeholders have none
 */
public record History(int timeline, List<WalPosition> switchPoints) {

    private static final Pattern LSN = Pattern.compile("(\\p{XDigit}{1,8})/(\\p{XDigit}{1,8})");

    static String fileName(int timeline) {
        return "%08X.history".formatted(timeline);
    }

    /** @throws NumberFormatException if the text is not that of a history file */
    static History parse(int timeline, String text) {
        return new History(timeline, text.lines().map(String::strip).filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> (line + " ").split("\\s+", 3))
                .map(fields -> new WalPosition(Integer.parseInt(fields[0]), parseLsn(fields[1]))).toList());
    }

    static long parseLsn(String text) {
        Matcher halves = LSN.matcher(text);
        if (!halves.matches()) {
            throw new NumberFormatException("not an LSN: '" + text + "'");
        }
        return HexFormat.fromHexDigitsToLong(halves.group(1)) << Integer.SIZE | HexFormat.fromHexDigitsToLong(halves.group(2));
    }

    long beginLsn() {
        return switchPoints.isEmpty() ? 0 : switchPoints.getLast().lsn();
    }

    /** The content of its file. */
    String text() {
        return switchPoints.stream().map(point -> "%d\t%X/%X\tpromotion\n"
                .formatted(point.timeline(), point.lsn() >>> Integer.SIZE, (int) point.lsn())).collect(Collectors.joining());
    }

    /** The history of a log that ends at this LSN. */
    History endingAt(long lsn) {
        return new History(positionAt(lsn).timeline(), switchPoints.stream().filter(point -> point.lsn() < lsn).toList());
    }

    /** The newest timeline that has a file for the segment of this LSN. That file repeats what its ancestors wrote there. */
    int timelineOfFile(long lsn) {
        return positionAt((lsn / WalReader.SEGMENT_BYTES + 1) * WalReader.SEGMENT_BYTES).timeline();
    }

    /** The position of the record that ends at this LSN. */
    public WalPosition positionAt(long lsn) {
        return new WalPosition(
                switchPoints.stream().filter(point -> lsn <= point.lsn()).findFirst().map(WalPosition::timeline).orElse(timeline),
                lsn);
    }

    /** Up to which LSN two logs of one system are equal. Each is given by its history and its end. */
    long commonLsn(long endLsn, History other, long otherEndLsn) {
        long common = 0;
        Map<Integer, Long> otherEnds = other.ends(otherEndLsn);
        for (Map.Entry<Integer, Long> end : ends(endLsn).entrySet()) {
            common = Math.max(common, Math.min(end.getValue(), otherEnds.getOrDefault(end.getKey(), 0L)));
        }
        return common;
    }

    private Map<Integer, Long> ends(long endLsn) {
        Map<Integer, Long> ends = new HashMap<>(Map.of(timeline, endLsn));
        switchPoints.forEach(point -> ends.put(point.timeline(), Math.min(point.lsn(), endLsn)));
        return ends;
    }
}
