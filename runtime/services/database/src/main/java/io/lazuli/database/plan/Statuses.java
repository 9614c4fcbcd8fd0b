package io.lazuli.database.plan;

import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.DatabaseStatus.Copy;
import io.lazuli.database.model.DatabaseStatus.Health;
import io.lazuli.database.model.DatabaseStatus.Role;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.ServerHealth;
import io.lazuli.database.plan.DatabaseView.PrimaryPenalty;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells people how a database is. */
final class Statuses {

    private Statuses() {}

    static DatabaseStatus of(DatabaseView now) {
        DatabaseState state = now.state();
        Health health = health(now);
        List<Copy> copies = state.places().stream().filter(node -> state.exists() || now.reportFrom(node).isPresent()).sorted()
                .map(node -> copy(now, node)).toList();
        return new DatabaseStatus(state.definition().id(), health, now.lead().map(Report.Lead::confirmedSerial).orElse(0L),
                state.term().epoch(), now.primaryNode(), state.failovers(), state.wantedCopies(), now.pressure(), copies,
                state.exists() ? problems(now, health) : List.of());
    }

    static Health health(DatabaseView now) {
        DatabaseState state = now.state();
        if (!state.exists()) {
            return Health.DELETED;
        } else if (!state.open()) {
            return Health.CREATING;
        } else if (now.serves()) {
            boolean whole = now.primaryReport().orElseThrow().checkup().fault().isEmpty()
                    && 1 + now.followingVoters().stream().filter(member -> now.penalty(member) != PrimaryPenalty.UNFIT).count()
                            >= state.wantedCopies();
            return whole ? Health.READY : Health.DEGRADED;
        }
        boolean standbyInSight = state.voters().size() == 1 || state.standbys().stream()
                .anyMatch(member -> now.reportOf(member).filter(report -> report.role() != Role.FAILED).isPresent());
        boolean goesOn = now.lead().isPresent() ? standbyInSight
                : now.canElect() || (state.term().acceptsLoss() && now.reports().values().stream().anyMatch(Report::intact));
        return goesOn ? Health.CHANGING : Health.WAITING;
    }

    private static Copy copy(DatabaseView now, String node) {
        Optional<Report> heard = now.reportFrom(node);
        // A primary of an earlier epoch has not heard yet that it is none.
        return heard.filter(report -> report.lead().isEmpty() || report.epoch() >= now.state().term().epoch())
                .map(report -> report.asCopy(now.state(), now.replayLagBytes(node)))
                .orElse(new Copy(node, heard.isPresent() ? Role.STARTING : Role.AWAY, now.hasVoterOn(node), -1, 0, 0, 0, 0));
    }

    private static List<String> problems(DatabaseView now, Health health) {
        DatabaseState state = now.state();
        List<String> problems = new ArrayList<>();
        if (health == Health.WAITING) {
            problems.add(waitsFor(now));
        }
        for (String node : state.places()) {
            problemOn(now, node).ifPresent(problem -> problems.add("The copy on " + node + " " + problem + "."));
        }
        if (now.staying().size() < state.wantedCopies() && health != Health.WAITING) {
            problems.add("A copy needs a storage node that is up and has PostgreSQL " + state.definition().majorVersion()
                    + ", room on its disk and no other copy.");
        }
        if (now.serves() && state.wantedCopies() > 1 && state.voters().size() == 1) {
            problems.add("Its commits are on one disk only, until a standby has caught up.");
        }
        if (now.pressure() != DiskPressure.AMPLE) {
            problems.add("It is read-only, because a disk is nearly full. Make room, or delete data after BEGIN READ WRITE.");
        }
        return problems;
    }

    private static String waitsFor(DatabaseView now) {
        DatabaseState state = now.state();
        List<String> missing = state.voters().stream().filter(member -> !now.canAnswer(member))
                .map(member -> (now.isReplaced(member) ? "the former disk of " : "") + member.node()).toList();
        int needed = now.lead().isPresent() ? 1 : state.quorum() - (state.voters().size() - missing.size());
        String whom = needed > 1 ? needed + " of " + String.join(", ", missing) : String.join(" or ", missing);
        String why = now.lead().isPresent() ? "a commit needs a standby" : "the last commits may be only there";
        return "It waits for " + whom + ", because " + why + ". " + LossOffer.of(state.definition().name());
    }

    private static Optional<String> problemOn(DatabaseView now, String node) {
        Report report = now.reports().get(node);
        if (report == null) {
            return now.state().open() || !now.nodes().reachable().contains(node) ? Optional.of("is away") : Optional.empty();
        } else if (now.isAhead(report)) {
            return Optional.of("is newer than the store, which may have been put back from older disks");
        } else if (report.checkup().fault().isPresent()) {
            return report.checkup().fault().map(ServerHealth.Fault::text);
        } else if (!report.problem().isEmpty()) {
            return Optional.of("has a problem: " + report.problem().replaceFirst("\\.$", ""));
        } else if (report.checkup().refusal().isPresent()) {
            return Optional.of("starts only without the database's settings. " + report.checkup().refusal().get().reason());
        } else if (report.foreign()) {
            return Optional.of("was promoted by hand. It has no vote, and is copied afresh from the primary");
        } else if (!now.missingExtensions(node).isEmpty()) {
            return Optional.of("lacks extensions that the database uses: " + String.join(", ", now.missingExtensions(node))
                    + ". Install them on that node, for PostgreSQL " + now.state().definition().majorVersion());
        }
        return report.corrupt() ? Optional.of("has a page with a wrong checksum") : Optional.empty();
    }
}
