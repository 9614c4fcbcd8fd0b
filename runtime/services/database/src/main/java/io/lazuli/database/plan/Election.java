package io.lazuli.database.plan;

import io.lazuli.database.model.WalPosition;
import io.lazuli.database.plan.Member.VotingState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Chooses the primary of an epoch among the copies that are fenced in it. */
final class Election {

    /** The nodes of a cloud do not start at the same moment. The last one may be the former primary. */
    private static final long COLD_START_GRACE_MILLIS = 15_000;
    private static final long SUCCESSOR_GRACE_MILLIS = 3_000;

    private final DatabaseView now;
    private final Term term;
    private final List<Member> electorate;
    private final List<Member> fenced;

    Election(DatabaseView now) {
        this.now = now;
        this.term = now.state().term();
        // Any quorum has all commits. A primary that cannot serve has the longest log, and would win its own election.
        List<Member> fit = now.state().voters().stream().filter(now::isFit).toList();
        this.electorate = term.acceptsLoss() ? now.state().members().stream().filter(now::canAnswer).toList()
                : now.state().voters().stream().filter(
                        member -> fit.size() < now.state().quorum() || fit.contains(member) || !now.canAnswer(member)).toList();
        this.fenced = electorate.stream().filter(member -> end(member).isPresent()).toList();
    }

    boolean hasQuorum() {
        long intact = now.state().places().stream().flatMap(node -> now.reportFrom(node).stream()).filter(Report::intact).count();
        return fenced.size() >= (term.acceptsLoss() ? Math.max(1, intact) : now.state().quorum());
    }

    /** How long a quorum waits for the rest. Safety does not need that. */
    long graceMillis() {
        if (fenced.size() == electorate.size()) {
            return 0;
        } else if (fenced.stream().allMatch(member -> now.reportOf(member).orElseThrow().cold())) {
            return COLD_START_GRACE_MILLIS;
        }
        return now.state().member(term.successor()).filter(member -> !fenced.contains(member)).isPresent()
                ? SUCCESSOR_GRACE_MILLIS : 0;
    }

    /**
     * The longest log wins, unless it is foreign. In a tie the former primary stays after a start of its node, and yields after
     * its own failure.
     */
    List<Event> decide() {
        Member winner = Collections.max(fenced, Comparator
                .comparing((Member member) -> !now.reportOf(member).orElseThrow().foreign())
                .thenComparing(member -> end(member).orElseThrow())
                .thenComparing(member -> member.token().equals(term.successor()))
                .thenComparing(now::penalty, Comparator.reverseOrder())
                .thenComparing(member -> member.token().equals(term.primary()) == now.reportOf(member).orElseThrow().cold()));
        // With a quorum after all, nothing is lost and the voters stay.
        boolean alone = term.acceptsLoss()
                && (!winner.votes() || fenced.stream().filter(Member::votes).count() < Math.max(2, now.state().quorum()));
        List<Event> events = new ArrayList<>();
        for (Member member : now.state().members()) {
            VotingState next = member.equals(winner) ? VotingState.VOTER
                    : alone || !member.votes() ? VotingState.LEARNER : member.standing();
            if (next != member.standing()) {
                events.add(new Event.MemberSet(member.as(next)));
            }
        }
        WalPosition end = end(winner).orElseThrow();
        events.add(new Event.Elected(winner.token(), end, Math.max(term.timeline(), end.timeline()) + 1));
        return events;
    }

    private Optional<WalPosition> end(Member member) {
        return now.reportInEpoch(member).flatMap(Report::fencedAt);
    }
}
