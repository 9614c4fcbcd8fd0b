package io.lazuli.database.plan;

import io.lazuli.database.model.DatabaseStatus.Role;
import io.lazuli.database.model.StartSettings;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells whose turn it is to start with new settings. The standbys go first, one at a time. So commits go on, a standby has the
 * connections that its primary will need, and a value with which no server starts never reaches the primary.
 */
record Restarts(DatabaseView now) {

    /** The node of the standby that may restart now. */
    Optional<String> nextStandby() {
        return outdatedStandbys().findFirst().filter(node -> !isRefused() && (now.canSpare(node) || !hasStartingStandby()));
    }

    boolean isPrimaryDue() {
        return now.primaryReport().filter(this::isOutdated).isPresent() && !isRefused() && outdatedStandbys().findAny().isEmpty();
    }

    /** It may yet refuse the settings. */
    boolean hasStartingStandby() {
        return now.state().standbys().stream().anyMatch(member -> !now.follows(member) && now.reportOf(member)
                .filter(report -> report.role() == Role.STARTING || report.role() == Role.STANDBY).isPresent());
    }

    private Stream<String> outdatedStandbys() {
        return now.state().standbys().stream().filter(now::follows)
                .filter(member -> isOutdated(now.reportOf(member).orElseThrow())).map(Member::node);
    }

    private boolean isOutdated(Report report) {
        return !report.checkup().started().equals(wanted()) && !report.checkup().refuses(wanted());
    }

    /** Values with which the primary runs already are not in doubt. */
    private boolean isRefused() {
        return now.primaryReport().filter(report -> report.checkup().started().values().equals(wanted().values())).isEmpty()
                && now.reports().values().stream().anyMatch(report -> report.checkup().refuses(wanted()));
    }

    private StartSettings wanted() {
        return StartSettings.of(now.state().definition().options());
    }
}
