package io.lazuli.database.plan;

import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.plan.Member.VotingState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Decides who acknowledges commits, and who votes. */
final class Membership {

    /** A learner that is nearer than this delays a commit only for a moment. */
    private static final long CAUGHT_UP_BYTES = 16L << 20;

    private Membership() {}

    /** Notes new copies and new starts. That changes no vote, so it is right in every phase. */
    static List<Event> register(DatabaseView now) {
        DatabaseState state = now.state();
        List<Event> events = new ArrayList<>();
        state.places().stream().flatMap(node -> now.reportFrom(node).stream()).forEach(report -> {
            Optional<Member> known = state.member(report.token());
            String mark = report.marks().getLast();
            if (known.isEmpty() || (report.isOf(known.get()) && !known.get().mark().equals(mark))) {
                boolean founds = state.voters().isEmpty() && report.host().node().equals(state.places().getFirst());
                VotingState votingState = known.map(Member::standing).orElse(founds ? VotingState.VOTER : VotingState.LEARNER);
                events.add(new Event.MemberSet(new Member(report.token(), report.host().node(), mark, votingState)));
            }
        });
        state.members().stream().filter(member -> !member.votes() && now.isReplaced(member))
                .forEach(member -> events.add(new Event.MemberDropped(member.token())));
        return events;
    }

    /** The next change of voting states, while a primary leads. */
    static List<Event> change(DatabaseView now) {
        DatabaseState state = now.state();
        List<String> staying = now.staying();
        if (state.wantedCopies() == 1 && staying.contains(now.primaryNode())) {
            // The votes go before the primary commits alone.
            return set(now, member -> member.standing() != VotingState.LEARNER, VotingState.LEARNER);
        }
        List<Event> events = new ArrayList<>();
        if (now.isConfirmed()) {
            events.addAll(set(now, member -> member.standing() == VotingState.JOINING, VotingState.VOTER));
            events.addAll(set(now, member -> member.standing() == VotingState.LEAVING, VotingState.LEARNER));
        } else {
            events.addAll(
                    set(now, member -> member.standing() == VotingState.JOINING && !now.follows(member), VotingState.LEARNER));
        }
        if (!events.isEmpty()) {
            return events;
        }
        Predicate<Member> goes = member -> now.isReplaced(member) || Placement.mayVacate(now, member.node())
                || now.reportInEpoch(member).filter(Membership::needsNewData).isPresent();
        remainingVoter(now, goes).ifPresent(remaining -> events.addAll(set(now,
                goes.and(member -> member.standing() == VotingState.VOTER && !member.equals(remaining)), VotingState.LEAVING)));
        Predicate<Member> caughtUp = member -> now.follows(member) && now.flushLagBytes(member) <= CAUGHT_UP_BYTES
                && (!goes.test(member) || (member.votes() && now.followingVoters().isEmpty()));
        events.addAll(set(now, caughtUp.and(member -> !member.acknowledges() && staying.contains(member.node())),
                state.voters().size() == 1 ? VotingState.JOINING : VotingState.VOTER));
        return events;
    }

    /** A new database that is to have standbys admits no client before one of them votes. */
    static List<Event> open(DatabaseView now) {
        DatabaseState state = now.state();
        boolean safe = state.wantedCopies() == 1 || state.voters().size() > 1 || state.definition().mayOpenAlone();
        return !state.open() && safe ? List.of(new Event.Opened()) : List.of();
    }

    /**
     * The standby that acknowledges commits while others leave. If all are to go, the best waits for its turn. That needs
     * room on all of them, and a primary that reports no damage: a standby may have the only good version of its page.
     */
    private static Optional<Member> remainingVoter(DatabaseView now, Predicate<Member> goes) {
        boolean mayTakeTurns = !now.primaryReport().orElseThrow().corrupt() && now.followingVoters().stream()
                .map(member -> now.reportOf(member).orElseThrow().host())
                .allMatch(host -> host.room() == DiskPressure.AMPLE && host.intent() == Report.Intent.STAYS);
        return now.followingVoters().stream().filter(member -> mayTakeTurns || !goes.test(member))
                .min(Comparator.comparing(goes::test).thenComparing(now::penalty));
    }

    private static boolean needsNewData(Report report) {
        return report.corrupt() || report.role() == DatabaseStatus.Role.COPYING;
    }

    private static List<Event> set(DatabaseView now, Predicate<Member> which, VotingState votingState) {
        return now.state().standbys().stream().filter(which).<Event>map(member -> new Event.MemberSet(member.as(votingState)))
                .toList();
    }
}
