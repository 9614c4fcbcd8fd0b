package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.config.AmbiguousTextException;
import io.lazuli.kernel.config.Numbers;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.ScaleSchedule;
import io.lazuli.spec.role.Sizing;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads the keys of a role in {@code service.conf} that become its {@link Sizing}. */
final class SizingConf {
    private static final List<String> TARGETS = List.of(
            "messages-per-instance", "requests-per-instance", "work-per-instance", "cpu-percent", "timetable");
    private static final int MIN_MILLICORES = 10;
    private static final int MAX_MILLICORES = 1_024_000;

    private SizingConf() {}

    /** Whether the role has a rule without any target, and has this kind of work, which then becomes a target. */
    static boolean implies(RoleDraft role, Predicate<RoleDraft> work) {
        return role.has("scale") && TARGETS.stream().noneMatch(role.under("scale")::has) && work.test(role);
    }

    static boolean hasQueue(RoleDraft role) {
        return role.has("scale.queue") || !role.options().queue().equals(QueueOptions.NONE);
    }

    /** The ports of {@code any-port} do not count. */
    static boolean listens(RoleDraft role) {
        return role.options().servesHttp(role.spec().kind()) || role.options().network().hasPorts();
    }

    /** Whether it has work that can wake it. */
    static boolean hasWork(RoleDraft role) {
        return hasQueue(role) || listens(role) || role.is(RoleKind.WORKFLOW);
    }

    /** Checks the keys of a rule against each other. */
    static void check(RoleDraft role) {
        ScaleRule rule = role.spec().scaleRule();
        if (rule.min() > rule.max()) {
            throw role.wrong("scale.min", "must not be more than max, which is " + rule.max() + ", but is " + rule.min());
        }
        boolean onlyCalled = role.is(RoleKind.ENTITY) || (role.is(RoleKind.ACTOR) && !role.has("queue"));
        if (rule.isSet() && rule.min() == 0 && onlyCalled) {
            throw role.wrong("scale.min", "must be at least 1 for kind = " + role.spec().kind().name().toLowerCase(Locale.ROOT)
                    + ", because a call from another role wakes no instance");
        }
        if (rule.isSet() && rule.min() == 0 && !hasWork(role) && rule.timetable().isEmpty()) {
            throw role.wrong("scale.min", "can be 0 only if something wakes the role; add scale.queue or scale.timetable");
        }
        if (role.spec().isolation() == Isolation.NODE && rule.cpuPercent() > 0) {
            throw role.wrong("scale", "cannot follow the CPU with isolation = node, where that is not measured");
        }
    }

    static String queue(RoleDraft role, String key) {
        return role.parsed(key, () -> {
            QueueOptions.checkName(role.string(key), "");
            return role.string(key);
        });
    }

    static String timetable(RoleDraft role, String key) {
        int max = role.spec().scaleRule().max();
        String text = String.join(";", role.stringOrStrings(key));
        List<ScaleSchedule.Entry> entries = role.parsed(key, () -> ScaleSchedule.parse(text)).entries();
        if (entries.isEmpty()) {
            throw role.wrong(key, "needs an entry such as \"Mon-Fri 08:00-18:00 = 5\"");
        }
        entries.stream().filter(entry -> entry.instances() > max).findFirst().ifPresent(entry -> {
            throw role.wrong(key, "has '" + entry.text() + "', which is more than max = " + max);
        });
        return entries.stream().map(ScaleSchedule.Entry::text).collect(Collectors.joining("; "));
    }

    /** Cores such as {@code 0.5}, or millicores such as {@code 500m}. */
    static int millicores(SettingsReader role, String key) {
        String text = role.string(key).strip();
        String number = text.replaceFirst("(?i)\\h*(cores?|v?cpus?)$", "");
        boolean milli = number.endsWith("m");
        try {
            return Numbers.parse(milli ? number.substring(0, number.length() - 1) : number)
                    .map(value -> milli ? value : value.movePointRight(3))
                    .filter(value -> value.compareTo(BigDecimal.valueOf(MIN_MILLICORES)) >= 0
                            && value.compareTo(BigDecimal.valueOf(MAX_MILLICORES)) <= 0)
                    .orElseThrow(() -> role.wrong(key,
                            "must be 0.01 to 1024 cores, such as 2, 0.5 or 500m, not '" + text + "'")).intValue();
        } catch (AmbiguousTextException e) {
            throw role.wrong(key, e.getMessage());
        }
    }
}
