package io.lazuli.kernel.ids;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The text of {@code /etc/subuid} or {@code /etc/subgid}. Both name users, by name or by number. */
public record SubordinateIds(String text) {

    public static final Path OF_USERS = Path.of("/etc/subuid");
    public static final Path OF_GROUPS = Path.of("/etc/subgid");
    /** It lies above the ids that useradd and systemd hand out. A node that is root takes it if root has none. */
    static final IdRange OF_ROOT = new IdRange(0x7ff0_0000L, IdMap.IMAGE_IDS);

    /** Where useradd begins. */
    private static final long FIRST_ID = 100_000;
    private static final Pattern LINE = Pattern.compile("([^:]+):([1-9][0-9]{0,9}):([1-9][0-9]{0,9})");

    public static SubordinateIds read(Path file) throws IOException {
        return new SubordinateIds(Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "");
    }

    /**
     * The user's first {@link IdMap#IMAGE_IDS} ids in the file's order, so that a further line changes nothing; none if there
     * are fewer. A range is skipped if it repeats an id, because the kernel refuses that. The launcher has the same rule.
     *
     * @param own the user's own user or group id
     */
    public IdMap mapOf(String user, long uid, long own) {
        List<IdRange> taken = new ArrayList<>();
        long missing = IdMap.IMAGE_IDS;
        for (Matcher line : lines().filter(one -> List.of(user, Long.toString(uid)).contains(one.group(1))).toList()) {
            IdRange range = new IdRange(rangeOf(line).first(), Math.min(missing, rangeOf(line).count()));
            if (missing > 0 && !range.overlaps(new IdRange(own, 1)) && taken.stream().noneMatch(range::overlaps)) {
                taken.add(range);
                missing -= range.count();
            }
        }
        return new IdMap(own, missing == 0 ? List.copyOf(taken) : List.of());
    }

    /** The lowest range that nobody has, and that has none of these ids. */
    public IdRange freeRange(List<Long> inUse) {
        IdRange free = new IdRange(FIRST_ID, IdMap.IMAGE_IDS);
        for (IdRange used : Stream.concat(lines().map(SubordinateIds::rangeOf), inUse.stream().map(id -> new IdRange(id, 1)))
                .sorted(Comparator.comparingLong(IdRange::first)).toList()) {
            free = used.overlaps(free) ? new IdRange(used.end(), IdMap.IMAGE_IDS) : free;
        }
        return free;
    }

    private Stream<Matcher> lines() {
        return text.lines().map(LINE::matcher).filter(Matcher::matches);
    }

    private static IdRange rangeOf(Matcher line) {
        return new IdRange(Long.parseLong(line.group(2)), Long.parseLong(line.group(3)));
    }
}
