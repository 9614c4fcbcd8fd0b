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

    static String schedule(RoleDraft role, String key) {
        String zone = role.has("time-zone") ? timeZone(role, "time-zone") : JobOptions.DEFAULT.timeZone();
        String expression = role.string(key).strip().replaceAll("\\s+", " ");
        role.parsed(key, () -> CronSchedule.parse(expression, ZoneId.of(zone)));
        return expression;
    }

    static String timeZone(SettingsReader role, String key) {
        String name = role.string(key).strip();
        try {
            return JobOptions.zoneId(name);
        } catch (DateTimeException e) {
            throw role.wrong(key, "must be a zone such as Europe/Berlin or UTC, not '" + name + "'");
        }
    }
}
