package io.lazuli.host.room;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The cgroup in which this process was started, for one controller.
 *
 * @param unified whether it is of cgroup v2
 * @param mount the highest group that this process can see
 */
record OwnCgroup(boolean unified, Path mount, Path directory) {

    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");
    private static final int ROOT_FIELD = 3;
    private static final int MOUNT_FIELD = 4;
    private static final long MILLI = 1_000;

    /**
     * A controller that has a hierarchy of v1 is not in that of v2.
     *
     * @param memberships the text of {@code /proc/self/cgroup}
     * @param mounts the text of {@code /proc/self/mountinfo}
     */
    static Optional<OwnCgroup> find(Controller controller, String memberships, String mounts) {
        List<String[]> lines = memberships.lines().map(line -> line.split(":", 3)).filter(line -> line.length == 3).toList();
        Optional<String[]> legacy = lines.stream().filter(line -> names(line[1], controller)).findFirst();
        return legacy.or(() -> lines.stream().filter(line -> line[0].equals("0")).findFirst())
                .flatMap(line -> mounts.lines().flatMap(mount -> in(mount, controller, legacy.isEmpty(), line[2]).stream())
                        .findFirst());
    }

    /** A container without a cgroup namespace has its own group as the root of the mount. */
    private static Optional<OwnCgroup> in(String mountLine, Controller controller, boolean unified, String group) {
        String[] halves = mountLine.split(" - ", 2);
        String[] fields = halves[0].split(" ", -1);
        String[] system = halves[halves.length - 1].split(" ", -1);
        if (halves.length < 2 || fields.length <= MOUNT_FIELD || system.length < 3
                || !(unified ? system[0].equals("cgroup2") : system[0].equals("cgroup") && names(system[2], controller))) {
            return Optional.empty();
        }
        try {
            Path root = Path.of(unescape(fields[ROOT_FIELD]));
            Path mount = Path.of(unescape(fields[MOUNT_FIELD]));
            Path path = Path.of(group);
            // A group outside of the process' namespace begins with "/..".
            return mount.isAbsolute() && path.startsWith(root) && path.equals(path.normalize())
                    ? Optional.of(new OwnCgroup(unified, mount, mount.resolve(root.relativize(path)))) : Optional.empty();
        } catch (IllegalArgumentException noPath) {
            return Optional.empty();
        }
    }

    private static boolean names(String list, Controller controller) {
        return Arrays.asList(list.split(",", -1)).contains(controller.word());
    }

    /** Of a path in {@code mountinfo}. */
    static String unescape(String field) {
        return ESCAPE.matcher(field).replaceAll(
                code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
    }

    /** The lowest limit of this group and of those above it. */
    OptionalLong memoryLimitBytes(Kernel kernel) {
        OptionalLong visible =
                lowest(group -> Kernel.parse(text(kernel, group, unified ? "memory.max" : "memory.limit_in_bytes")));
        // Only v1 also tells of the groups above a container's.
        OptionalLong inherited = unified ? OptionalLong.empty()
                : Kernel.number(text(kernel, directory, "memory.stat"), "hierarchical_memory_limit");
        return Stream.of(visible, inherited).flatMapToLong(OptionalLong::stream).min();
    }

    /** The lowest limit of this group and of those above it. */
    OptionalLong cpuLimitMillicores(Kernel kernel) {
        return lowest(group -> {
            String[] words = (unified ? text(kernel, group, "cpu.max")
                    : text(kernel, group, "cpu.cfs_quota_us") + " " + text(kernel, group, "cpu.cfs_period_us")).split(" ", -1);
            OptionalLong quota = Kernel.parse(words[0]);
            long period = Kernel.parse(words[words.length - 1]).orElse(0);
            return quota.isEmpty() || period == 0 ? OptionalLong.empty() : OptionalLong.of(quota.getAsLong() * MILLI / period);
        });
    }

    /** The lowest limit of this group and of those above it. */
    OptionalLong processLimit(Kernel kernel) {
        return lowest(group -> Kernel.parse(text(kernel, group, "pids.max")));
    }

    private OptionalLong lowest(Function<Path, OptionalLong> limit) {
        return Stream.iterate(directory, group -> group != null && group.startsWith(mount), Path::getParent).map(limit)
                .flatMapToLong(OptionalLong::stream).min();
    }

    /** The root has no such files, nor has a group of v2 without the controller. */
    private static String text(Kernel kernel, Path group, String file) {
        return kernel.readOrEmpty(group.resolve(file)).strip();
    }
}
