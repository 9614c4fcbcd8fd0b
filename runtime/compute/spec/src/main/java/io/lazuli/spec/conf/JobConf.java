package io.lazuli.spec.conf;

import io.lazuli.kernel.CronSchedule;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;

/** Reads what {@code service.conf} says about jobs. */
final class JobConf {

    static final String BEFORE_UPDATE = "before-update";

    private JobConf() {}

    static JobOptions options(SettingsReader role, RoleKind kind) {
        for (String key : List.of("schedule", "time-zone", "retries", "overlap", "timeout")) {
            if (role.has(key) && kind != RoleKind.JOB) {
                throw role.wrong(key, "is only for kind = job, because other roles run until they are stopped");
            }
        }
        if (kind == RoleKind.JOB && role.has("isolation") && role.string("isolation").equalsIgnoreCase("node")) {
            throw role.wrong("isolation", "each run of a job is a process of its own; remove this key");
        }
        String zone = role.has("time-zone") ? timeZone(role) : JobOptions.DEFAULT.timeZone();
        return new JobOptions(
                role.has("schedule") ? schedule(role, zone) : "", zone,
                role.has("retries") ? role.intIn("retries", 0, PackageLimits.MAX_JOB_RETRIES) : 0,
                role.has("overlap") && role.bool("overlap"),
                role.has("timeout")
                        ? role.millisIn("timeout", PackageLimits.MIN_TIMEOUT_MILLIS, PackageLimits.MAX_JOB_TIMEOUT_MILLIS) : 0);
    }

    /** Gives the jobs that {@code before-update} lists their positions. */
    static List<RoleManifest> withMigrations(SettingsReader top, List<RoleManifest> roles) {
        List<String> listed = top.has(BEFORE_UPDATE) ? top.strings(BEFORE_UPDATE) : List.of();
        for (String name : listed) {
            if (roles.stream().noneMatch(role -> role.name().equals(name) && role.kind() == RoleKind.JOB)) {
                throw top.wrong(BEFORE_UPDATE, "lists '" + name + "', which is no role with kind = job");
            }
            if (listed.indexOf(name) != listed.lastIndexOf(name)) {
                throw top.wrong(BEFORE_UPDATE, "lists '" + name + "' twice");
            }
        }
        return roles.stream()
                .map(role -> role.withOptions(role.options().withBeforeUpdate(listed.indexOf(role.name()) + 1))).toList();
    }

    private static String schedule(SettingsReader role, String zone) {
        String expression = role.string("schedule").strip().replaceAll("\\s+", " ");
        try {
            CronSchedule.parse(expression, ZoneId.of(zone));
            return expression;
        } catch (IllegalArgumentException e) {
            throw role.wrong("schedule", e.getMessage());
        }
    }

    static String timeZone(SettingsReader role) {
        String name = role.string("time-zone").strip();
        try {
            return ZoneId.getAvailableZoneIds().stream().filter(name::equalsIgnoreCase).findFirst()
                    .orElseGet(() -> ZoneId.of(name).getId());
        } catch (DateTimeException e) {
            throw role.wrong("time-zone", "must be a zone such as Europe/Berlin or UTC, not '" + name + "'");
        }
    }
}
