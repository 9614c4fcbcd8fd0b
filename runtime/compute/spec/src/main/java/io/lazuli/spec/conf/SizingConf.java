package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.config.AmbiguousTextException;
import io.lazuli.kernel.config.Numbers;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.ScaleSchedule;
import io.lazuli.spec.role.Sizing;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the keys of a role in {@code service.conf} that become its {@link Sizing}. */
final class SizingConf {
    static final String SCALE = "scale";
    static final String RESOURCES = "resources";
    static final String REBALANCE = "rebalance";

    private static final String MESSAGES = "messages-per-instance";
    private static final String REQUESTS = "requests-per-instance";
    private static final String WORK = "work-per-instance";
    private static final String CPU = "cpu-percent";
    private static final String TIMETABLE = "timetable";
    private static final String QUEUE = "queue";

    /** The keys within each block. */
    static final Map<String, Set<String>> BLOCKS = Map.of(
            SCALE, Set.of("min", "max", MESSAGES, QUEUE, REQUESTS, WORK, CPU, TIMETABLE, "time-zone", "shrink-after"),
            RESOURCES, Set.of("memory", "cpu"));

    private static final int DEFAULT_MAX = 10;
    private static final int DEFAULT_MESSAGES = 100;
    private static final int DEFAULT_REQUESTS = 20;
    private static final int DEFAULT_WORK = 100;
    private static final int DEFAULT_CPU_PERCENT = 70;
    private static final int MAX_TARGET = 1_000_000_000;
    private static final int MAX_CPU_PERCENT = 10_000;
    private static final long MIN_SHRINK_AFTER_MILLIS = 1_000;
    private static final long MAX_SHRINK_AFTER_MILLIS = 86_400_000;
    private static final int MIN_MILLICORES = 10;
    private static final int MAX_MILLICORES = 1_024_000;
    private static final long MAX_MEMORY_MIB = 1 << 20;
    private static final long MIB = 1L << 20;

    private SizingConf() {}

    /** The options with the role's sizing. */
    static RoleOptions added(RoleOptions options, SettingsReader role, RoleKind kind) {
        for (String key : List.of(SCALE, REBALANCE)) {
            if (kind == RoleKind.JOB && role.has(key)) {
                throw role.wrong(key, "a job has runs and no instances; remove this key");
            }
        }
        return options.withSizing(new Sizing(
                role.has(SCALE) ? rule(role.under(SCALE), kind, options) : ScaleRule.NONE, resources(role),
                role.has(REBALANCE) && !role.bool(REBALANCE)));
    }

    private static ScaleRule rule(SettingsReader scale, RoleKind kind, RoleOptions options) {
        int min = scale.has("min") ? scale.intIn("min", 0, PackageLimits.MAX_INSTANCES_PER_ROLE) : 1;
        int max = scale.has("max") ? scale.intIn("max", 1, PackageLimits.MAX_INSTANCES_PER_ROLE) : Math.max(min, DEFAULT_MAX);
        if (min > max) {
            throw scale.wrong("min", "must not be more than max, which is " + max + ", but is " + min);
        }
        String queue = scale.has(QUEUE) ? queue(scale) : "";
        boolean hasQueue = !queue.isEmpty() || !options.queue().name().isEmpty() || options.queue().takesBlobs();
        boolean listens = options.listens(kind);
        boolean workflows = kind == RoleKind.WORKFLOW;
        only(scale, MESSAGES, hasQueue, "needs a queue; name it in scale.queue");
        only(scale, REQUESTS, listens, "is only for roles that take requests or have ports");
        only(scale, WORK, workflows, "is only for kind = workflow");
        only(scale, "time-zone", scale.has(TIMETABLE), "is only for a timetable");
        if (min == 0 && (kind == RoleKind.ENTITY || kind == RoleKind.ACTOR)) {
            throw scale.wrong("min", "must be at least 1 for kind = " + kind.name().toLowerCase(Locale.ROOT)
                    + ", because a call from another role wakes no instance");
        }
        if (min == 0 && !hasQueue && !listens && !workflows && !scale.has(TIMETABLE)) {
            throw scale.wrong("min", "can be 0 only if something wakes the role; add scale.queue or scale.timetable");
        }
        boolean usual = List.of(MESSAGES, REQUESTS, WORK, CPU, TIMETABLE).stream().noneMatch(scale::has);
        return new ScaleRule(min, max,
                target(scale, MESSAGES, MAX_TARGET, (usual && hasQueue) || !queue.isEmpty(), DEFAULT_MESSAGES), queue,
                target(scale, REQUESTS, MAX_TARGET, usual && listens, DEFAULT_REQUESTS),
                target(scale, WORK, MAX_TARGET, usual && workflows, DEFAULT_WORK),
                target(scale, CPU, MAX_CPU_PERCENT, usual && !hasQueue && !listens && !workflows, DEFAULT_CPU_PERCENT),
                scale.has(TIMETABLE) ? timetable(scale, max) : "",
                scale.has("time-zone") ? JobConf.timeZone(scale) : ScaleRule.NONE.timeZone(),
                scale.has("shrink-after") ? scale.millisIn("shrink-after", MIN_SHRINK_AFTER_MILLIS, MAX_SHRINK_AFTER_MILLIS)
                        : ScaleRule.DEFAULT_SHRINK_AFTER_MILLIS);
    }

    private static void only(SettingsReader scale, String key, boolean fits, String problem) {
        if (scale.has(key) && !fits) {
            throw scale.wrong(key, problem);
        }
    }

    private static int target(SettingsReader scale, String key, int max, boolean implied, int usual) {
        return scale.has(key) ? scale.intIn(key, 1, max) : implied ? usual : 0;
    }

    private static String queue(SettingsReader scale) {
        try {
            QueueOptions.checkName(scale.string(QUEUE), "");
            return scale.string(QUEUE);
        } catch (IllegalArgumentException e) {
            throw scale.wrong(QUEUE, e.getMessage());
        }
    }

    private static String timetable(SettingsReader scale, int max) {
        String text = String.join(";", scale.stringOrStrings(TIMETABLE));
        List<ScaleSchedule.Entry> entries;
        try {
            entries = ScaleSchedule.parse(text).entries();
        } catch (IllegalArgumentException e) {
            throw scale.wrong(TIMETABLE, e.getMessage());
        }
        if (entries.isEmpty()) {
            throw scale.wrong(TIMETABLE, "needs an entry such as \"Mon-Fri 08:00-18:00 = 5\"");
        }
        entries.stream().filter(entry -> entry.instances() > max).findFirst().ifPresent(entry -> {
            throw scale.wrong(TIMETABLE, "has '" + entry.text() + "', which is more than max = " + max);
        });
        return entries.stream().map(ScaleSchedule.Entry::text).collect(Collectors.joining("; "));
    }

    private static Resources resources(SettingsReader role) {
        SettingsReader resources = role.under(RESOURCES);
        return new Resources(
                resources.has("memory")
                        ? (int) (resources.bytesIn("memory", PackageLimits.MIN_MEMORY_MIB * MIB, MAX_MEMORY_MIB * MIB) / MIB) : 0,
                resources.has("cpu") ? millicores(resources) : 0);
    }

    /** Cores such as {@code 0.5}, or millicores such as {@code 500m}. */
    private static int millicores(SettingsReader resources) {
        String text = resources.string("cpu").strip();
        String number = text.replaceFirst("(?i)\\h*(cores?|v?cpus?)$", "");
        boolean milli = number.endsWith("m");
        try {
            return Numbers.parse(milli ? number.substring(0, number.length() - 1) : number)
                    .map(value -> milli ? value : value.movePointRight(3))
                    .filter(value -> value.compareTo(BigDecimal.valueOf(MIN_MILLICORES)) >= 0
                            && value.compareTo(BigDecimal.valueOf(MAX_MILLICORES)) <= 0)
                    .orElseThrow(() -> resources.wrong("cpu",
                            "must be 0.01 to 1024 cores, such as 2, 0.5 or 500m, not '" + text + "'")).intValue();
        } catch (AmbiguousTextException e) {
            throw resources.wrong("cpu", e.getMessage());
        }
    }
}
