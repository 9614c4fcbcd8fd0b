package io.lazuli.fabric;

import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.packing.ShellLine;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The counts of a Procfile's lines under Heroku's rules, by which only {@code web} starts by itself. Pure. */
final class ProcfileCounts {

    private ProcfileCounts() {}

    /**
     * The counts that are set by hand from now on. A role that runs goes on when it gets these rules, and an idle line stays idle
     * when it loses them. Counts that are set already need no help, and one would pause a scale rule.
     */
    static Overrides kept(Version current, PackageManifest manifest, Cause cause, Change change) {
        Map<String, Integer> counts = new HashMap<>();
        for (RoleSpec role : current.roles()) {
            manifest.role(role.name())
                    .filter(next -> role.kind() != RoleKind.JOB && next.kind() != RoleKind.JOB)
                    .filter(next -> !next.options().sizing().scale().isSet() && next.instances() != role.instances())
                    .filter(next -> isLine(next.options()) ? role.instances() > 0
                            : cause == Cause.ROLLBACK ? isLine(role.options())
                            : isIdleLine(role) && ShellLine.of(next.options().command()).isPresent())
                    .ifPresent(next -> counts.put(role.name(), role.instances()));
        }
        Set<String> byHand = current.overrides().and(change.overrides()).counts().keySet();
        return change.reset() ? Overrides.NONE : Overrides.ofCounts(counts).withoutCounts(byHand::contains);
    }

    /** Names the lines that do not start, and the idle ones that lose these rules, unless somebody has given them that count. */
    static List<String> warnings(String deployment, VersionSpec current, VersionSpec target) {
        List<String> warnings = new ArrayList<>(idleWarning(deployment, target));
        List<String> idle = current.roles().stream().filter(ProcfileCounts::isIdleLine).map(RoleSpec::name).toList();
        for (RoleSpec next : target.roles()) {
            String role = next.name();
            if (!idle.contains(role) || isLine(next.options()) || next.kind() == RoleKind.JOB) {
                continue;
            }
            String subject = "role '" + role + "' was idle under Heroku's rules, and ";
            String scale = "'lazuli scale " + deployment + " " + role;
            if (next.instances() > 0 && !target.overrides().counts().containsKey(role)) {
                warnings.add(subject + "starts without them; " + scale + "=0' stops it");
            } else if (next.instances() == 0 && !current.overrides().counts().containsKey(role)) {
                warnings.add(subject + "stays so without them; " + scale + "=1' starts it");
            }
        }
        return warnings;
    }

    private static List<String> idleWarning(String deployment, VersionSpec target) {
        List<String> idle = target.roles().stream()
                .filter(ProcfileCounts::isIdleLine)
                .filter(role -> !role.scaleRule().isSet() && !target.overrides().counts().containsKey(role.name()))
                .map(RoleSpec::name).toList();
        if (idle.isEmpty()) {
            return List.of();
        }
        String role = idle.size() == 1 ? idle.getFirst() : "ROLE";
        return List.of("as on Heroku, only the Procfile's line 'web' starts by itself, and not '" + String.join("', '", idle)
                + "'; 'lazuli scale " + deployment + " " + role + "=1' keeps a line running, and 'lazuli run " + deployment + "/"
                + role + "' runs it once");
    }

    private static boolean isIdleLine(RoleSpec role) {
        return isLine(role.options()) && role.kind() == RoleKind.WORKER && role.instances() == 0;
    }

    private static boolean isLine(RoleOptions options) {
        return ShellLine.followsHeroku(options.command());
    }
}
