package io.lazuli.database.plan;

import io.lazuli.database.model.Definition;
import io.lazuli.database.plan.Term.Phase;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All that is decided about one database.
 *
 * @param definition null before the first event
 * @param revision grows with each event
 * @param places the nodes that shall have a copy
 */
public record DatabaseState(Definition definition, long revision, int wantedCopies, List<String> places, List<Member> members,
        Term term, boolean open, long failovers) implements Stored {

    public static final DatabaseState UNDEFINED = new DatabaseState(null, 0, 1, List.of(), List.of(), Term.FIRST, false, 0);

    public DatabaseState apply(Event event) {
        return switch (event) {
            case Event.Defined(Definition next) ->
                    new DatabaseState(next, revision + 1, wantedCopies, places, members, term, open, failovers);
            case Event.Resized(int wanted) ->
                    new DatabaseState(definition, revision + 1, wanted, places, members, term, open, failovers);
            case Event.Opened() ->
                    new DatabaseState(definition, revision + 1, wantedCopies, places, members, term, true, failovers);
            case Event.Placed(String node) -> with(Stream.concat(places.stream(), Stream.of(node)), members.stream());
            case Event.Vacated(String node) -> with(places.stream().filter(place -> !place.equals(node)),
                    members.stream().filter(member -> !member.node().equals(node)));
            case Event.MemberSet(Member member) ->
                    with(places.stream(), Stream.concat(othersThan(member.token()), Stream.of(member)));
            case Event.MemberDropped(String token) -> with(places.stream(), othersThan(token));
            case Event.HandOverBegun begun -> with(revision + 1, failovers,
                    new Term(term.epoch(), Phase.HANDING_OVER, term.primary(), term.timeline(), begun.successor(), false));
            case Event.ElectionBegun begun -> with(revision + 1, failovers, new Term(term.epoch() + 1, Phase.FENCING,
                    term.primary(), term.timeline(), term.phase() == Phase.HANDING_OVER ? term.successor() : "", false));
            case Event.LossAccepted accepted -> with(accepted.revision(), failovers,
                    new Term(accepted.epoch(), Phase.FENCING, term.primary(), term.timeline(), "", true));
            case Event.Elected elected -> {
                boolean failover = open && term.successor().isEmpty() && !elected.token().equals(term.primary());
                yield with(revision + 1, failovers + (failover ? 1 : 0),
                        new Term(term.epoch(), Phase.LEADING, elected.token(), elected.timeline(), term.successor(), false));
            }
        };
    }

    public boolean exists() {
        return definition != null && definition.life() != Definition.Life.DELETED;
    }

    public boolean wantsCopyOn(String node) {
        return exists() && places.contains(node);
    }

    public Optional<Member> member(String token) {
        return members.stream().filter(member -> member.token().equals(token)).findAny();
    }

    /** The present or last one. */
    public Optional<Member> primary() {
        return member(term.primary());
    }

    /** All members but the primary. */
    public List<Member> standbys() {
        return othersThan(term.primary()).toList();
    }

    public List<Member> voters() {
        return members.stream().filter(Member::votes).toList();
    }

    /** So many voters include one of any two, and so one that has each acknowledged commit. The one left over cannot commit. */
    public int quorum() {
        return Math.max(1, voters().size() - 1);
    }

    private Stream<Member> othersThan(String token) {
        return members.stream().filter(member -> !member.token().equals(token));
    }

    private DatabaseState with(Stream<String> nextPlaces, Stream<Member> nextMembers) {
        return new DatabaseState(definition, revision + 1, wantedCopies, nextPlaces.toList(),
                nextMembers.sorted(Comparator.comparing(Member::node)).toList(), term, open, failovers);
    }

    private DatabaseState with(long nextRevision, long nextFailovers, Term next) {
        return new DatabaseState(definition, nextRevision, wantedCopies, places, members, next, open, nextFailovers);
    }
}
