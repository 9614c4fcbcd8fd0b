package io.lazuli.database.plan;

import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.plan.Report.Intent;
import io.lazuli.database.plan.Report.Lead;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The planner's snapshot of a database: its stored state and the reports of its copies.
 *
 * @param reports by node; only recent ones
 * @param overdue the nodes that have been silent or unusable for so long that their copies are rebuilt elsewhere
 */
record DatabaseView(DatabaseState state, Map<String, Report> reports, StorageNodes nodes, Set<String> overdue) {

    /** Why a copy should not be the primary. The worst comes last. */
    enum PrimaryPenalty {
        NONE(""),
        DRAINED("is drained"),
        LOW_DISK("has little room on its disk"),
        NO_EXTENSION("lacks an extension"),
        MOVING("gives up its copy"),
        CORRUPT("has a damaged page"),
        STOPPING("stops"),
        UNFIT("cannot serve");

        final String words;

        PrimaryPenalty(String words) {
            this.words = words;
        }
    }

    Optional<Report> reportFrom(String node) {
        return Optional.ofNullable(reports.get(node));
    }

    Optional<Report> reportOf(Member member) {
        return reportFrom(member.node()).filter(report -> report.isOf(member) && !isAhead(report));
    }

    /** Either this supervisor has been replaced, or the store has gone back in time. */
    boolean isAhead(Report report) {
        return report.revision() > state.revision() || report.epoch() > state.term().epoch();
    }

    Optional<Report> reportInEpoch(Member member) {
        return reportOf(member).filter(report -> report.epoch() == state.term().epoch());
    }

    /** Whether its node has a copy with another token now. */
    boolean isReplaced(Member member) {
        return reportFrom(member.node()).filter(report -> !report.token().equals(member.token())).isPresent();
    }

    Optional<Report> primaryReport() {
        return state.primary().flatMap(this::reportInEpoch);
    }

    Optional<Lead> lead() {
        return primaryReport().flatMap(Report::lead);
    }

    boolean serves() {
        return state.term().phase() == Term.Phase.LEADING && lead().filter(Lead::serving).isPresent();
    }

    /** Whether the stored voting states are in force, and a standby that they name has all older commits. */
    boolean isConfirmed() {
        return lead().filter(lead -> lead.confirmedRevision() == state.revision()).isPresent();
    }

    /** Whether both ends say that the member streams from the primary. */
    boolean follows(Member member) {
        return lead().filter(lead -> lead.lagBytes().containsKey(member.token())).isPresent()
                && reportInEpoch(member).filter(report -> report.role() == DatabaseStatus.Role.STANDBY).isPresent();
    }

    /** The member must be one that {@link #follows}. */
    long flushLagBytes(Member member) {
        return lead().orElseThrow().lagBytes().get(member.token());
    }

    /** The voters that acknowledge commits now. */
    List<Member> followingVoters() {
        return state.standbys().stream()
                .filter(member -> member.standing() == Member.VotingState.VOTER && follows(member)).toList();
    }

    boolean canAnswer(Member member) {
        return reportOf(member).filter(report -> report.intact() && report.host().intent() != Intent.STOPS_WITH_CLOUD)
                .isPresent();
    }

    boolean canElect() {
        return state.voters().stream().filter(this::canAnswer).count() >= state.quorum();
    }

    boolean isFit(Member member) {
        return canAnswer(member) && !reports.get(member.node()).checkup().isUnfit();
    }

    boolean primaryIsUnfit() {
        return primaryReport().filter(report -> report.checkup().isUnfit()).isPresent();
    }

    /** It is empty while that is unknown, and for a hidden database, whose load a switchover would break off. */
    List<String> missingExtensions(String node) {
        Definition definition = state.definition();
        return nodes.sites().stream().filter(site -> site.host().node().equals(node) && definition.life() == Definition.Life.LIVE
                        && site.majorVersions().contains(definition.majorVersion()))
                .flatMap(site -> site.missingExtensions(definition).stream()).toList();
    }

    boolean hasVoterOn(String node) {
        return state.voters().stream().anyMatch(member -> member.node().equals(node));
    }

    String primaryNode() {
        return state.primary().map(Member::node).orElse("");
    }

    /** The nodes that keep their copies. Where there are too many, the primary and the voters stay. */
    List<String> staying() {
        return state.places().stream()
                .filter(node -> !overdue.contains(node) && !state.definition().nodes().retired().contains(node))
                .sorted(Comparator.comparing((String node) -> !node.equals(primaryNode()))
                        .thenComparing(node -> !hasVoterOn(node)).thenComparing(node -> missingExtensions(node).size()))
                .limit(state.wantedCopies()).toList();
    }

    /** The member's node must have reported. */
    PrimaryPenalty penalty(Member member) {
        Report report = reports.get(member.node());
        if (report.checkup().isUnfit()) {
            return PrimaryPenalty.UNFIT;
        } else if (report.host().intent() != Intent.STAYS) {
            return PrimaryPenalty.STOPPING;
        } else if (report.corrupt()) {
            return PrimaryPenalty.CORRUPT;
        } else if (!staying().contains(member.node())) {
            return PrimaryPenalty.MOVING;
        } else if (!missingExtensions(member.node()).isEmpty()) {
            return PrimaryPenalty.NO_EXTENSION;
        } else if (report.host().room() != DiskPressure.AMPLE) {
            return PrimaryPenalty.LOW_DISK;
        }
        return state.definition().nodes().drained().contains(member.node()) ? PrimaryPenalty.DRAINED : PrimaryPenalty.NONE;
    }

    /** A commit needs disk space on the primary and on one standby. */
    DiskPressure pressure() {
        Stream<DiskPressure> bestStandby = followingVoters().stream()
                .flatMap(member -> reportOf(member).stream()).map(report -> report.host().room()).sorted().limit(1);
        return Stream.concat(primaryReport().map(report -> report.host().room()).stream(), bestStandby)
                .max(Comparator.naturalOrder()).orElse(DiskPressure.AMPLE);
    }

    /** Whether commits go on without the standby on this node. */
    boolean canSpare(String node) {
        return state.voters().size() == 1 || followingVoters().stream()
                .anyMatch(other -> !other.node().equals(node) && reports.get(other.node()).host().room() != DiskPressure.FULL);
    }

    /** The WAL that a node's copy has not replayed; -1 if that is unknown. */
    long replayLagBytes(String node) {
        Optional<Report> copy =
                reportFrom(node).filter(report -> report.role() == DatabaseStatus.Role.STANDBY || report.lead().isPresent());
        return lead().isEmpty() || copy.isEmpty() ? -1
                : Math.max(0, primaryReport().orElseThrow().figures().lsn() - copy.get().figures().lsn());
    }
}
