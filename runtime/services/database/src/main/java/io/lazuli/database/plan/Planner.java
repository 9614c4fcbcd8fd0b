package io.lazuli.database.plan;

import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.ServerHealth;
import io.lazuli.database.model.Upstream;
import io.lazuli.database.plan.DatabaseView.PrimaryPenalty;
import io.lazuli.database.plan.Term.Phase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides for one database. It remembers only what it has heard and since when something is so, and a new one may take over at
 * any moment. Times come from a monotonic clock, and decide only when something is tried.
 */
public final class Planner {

    /** Agents repeat their reports so often. */
    public static final long REPORT_INTERVAL_MILLIS = 500;
    private static final long REPORT_LIFE_MILLIS = 5_000;
    /** Of a node that the cluster misses too. */
    private static final long UNREACHABLE_REPORT_LIFE_MILLIS = 2 * REPORT_INTERVAL_MILLIS;
    /** For a primary without a recent report whose node is reachable, counted while its standbys are heard. */
    private static final long SILENT_PRIMARY_MILLIS = 5_000;
    /** Nodes that share a disk notice its state at different moments. It also spaces switchovers that miss their aim. */
    private static final long PENALTY_MILLIS = 2_000;
    /** A rewind or base backup counts as progress when it has run for so long. Shorter ones may be retries that all fail. */
    private static final long PROMISING_REPAIR_MILLIS = 60_000;

    /** For so long the restart of a primary waits for a standby that starts. */
    private static final long STARTING_STANDBY_MILLIS = 60_000;

    private record ReceivedReport(Report report, long atMillis) {}

    private final long rebuildAfterMillis;
    private final Map<String, ReceivedReport> received = new TreeMap<>();
    private Map<String, Long> sinceMillis = new HashMap<>();
    private Map<String, Long> formerSinceMillis = Map.of();
    private StorageNodes nodes = new StorageNodes(Set.of(), Set.of(), List.of());
    private long nowMillis;

    public Planner(long rebuildAfterMillis) {
        this.rebuildAfterMillis = rebuildAfterMillis;
    }

    /** Begins a turn. The calls that follow are of this moment. */
    public void advance(long millis, StorageNodes present) {
        nowMillis = millis;
        nodes = present;
        received.entrySet().removeIf(entry -> millis - entry.getValue().atMillis()
                > (present.reachable().contains(entry.getKey()) ? REPORT_LIFE_MILLIS : UNREACHABLE_REPORT_LIFE_MILLIS));
    }

    public void hear(Report report) {
        received.put(report.host().node(), new ReceivedReport(report, nowMillis));
    }

    /** The cluster calls a node unreachable as soon as any member misses it, so a recent report counts too. */
    public boolean reaches(String node) {
        return nodes.reachable().contains(node) || received.containsKey(node);
    }

    /** The next events, which are stored together. Call it again after them. */
    public List<Event> plan(DatabaseState state) {
        if (!state.exists()) {
            return List.of();
        }
        formerSinceMillis = sinceMillis;
        sinceMillis = new HashMap<>();
        DatabaseView now = view(state);
        List<Function<DatabaseView, List<Event>>> rules = new ArrayList<>(List.of(Membership::register));
        rules.add(state.term().phase() == Phase.FENCING ? this::elect : this::failOver);
        if (state.term().phase() == Phase.LEADING && now.lead().isPresent()) {
            rules.addAll(List.of(this::relieve, this::restart, Placement::change, Membership::change, Membership::open));
        } else if (state.term().timeline() == 0) {
            rules.add(Placement::change);
        }
        return rules.stream().map(rule -> rule.apply(now)).filter(events -> !events.isEmpty()).findFirst().orElse(List.of());
    }

    /** A deleted database stays deleted. */
    public static List<Event> define(DatabaseState state, Definition next) {
        boolean newer = state.definition() == null || (state.exists() && next.serial() > state.definition().serial());
        return newer ? List.of(new Event.Defined(next)) : List.of();
    }

    /**
     * @param node empty for the best standby
     * @throws DatabaseException if no such standby can take over now
     */
    public List<Event> switchOver(DatabaseState state, String node) {
        DatabaseView now = view(state);
        if (!now.serves() || !now.canElect()) {
            throw conflict(state, "cannot switch over while it has no serving primary, or too few of its copies answer");
        } else if (node.equals(now.primaryNode())) {
            throw conflict(state, "has its primary on " + node + " already");
        }
        Member next = successors(now).filter(member -> node.isEmpty() || member.node().equals(node)).findFirst().orElseThrow(
                () -> conflict(state, "has no standby" + (node.isEmpty() ? "" : " on " + node) + " that follows and votes"));
        if (now.penalty(next).compareTo(now.penalty(state.primary().orElseThrow())) > 0) {
            throw conflict(state, "cannot switch over to " + next.node() + ", which " + now.penalty(next).words);
        }
        return List.of(new Event.HandOverBegun(next.token(), "it was asked for"));
    }

    /** @throws DatabaseException unless the database waits and a copy with data answers */
    public List<Event> acceptLoss(DatabaseState state) {
        DatabaseView now = view(state);
        if (Statuses.health(now) != DatabaseStatus.Health.WAITING) {
            throw conflict(state, "does not wait for a lost copy, so no loss has to be accepted");
        }
        List<Report> reports = state.places().stream().flatMap(node -> now.reportFrom(node).stream()).toList();
        if (reports.stream().noneMatch(Report::intact)) {
            throw conflict(state, "has no copy with data that answers. Start a node that has one, or restore a backup");
        } else if (state.places().stream().anyMatch(node -> isAboutToReport(now, node))) {
            throw new DatabaseException(DatabaseException.Reason.BUSY, "a node that is up has not told of its copy; try again");
        }
        return List.of(new Event.LossAccepted(1 + reports.stream().map(Report::epoch).reduce(state.term().epoch(), Math::max),
                1 + reports.stream().map(Report::revision).reduce(state.revision(), Math::max)));
    }

    /** By node: for each place, and for each other node that still has a copy. There are none before the definition. */
    public Map<String, Order> orders(DatabaseState state) {
        Map<String, Order> orders = new TreeMap<>();
        if (state.definition() == null) {
            return orders;
        }
        DatabaseView now = view(state);
        Optional<Upstream> upstream =
                now.lead().filter(lead -> lead.appliedRevision() == state.revision()).map(Report.Lead::upstream);
        long sizeBytes = now.primaryReport().map(report -> report.figures().sizeBytes()).orElse(0L);
        boolean maySwitch = !isInformed(state)
                || (!state.term().successor().isEmpty() && Statuses.health(now) == DatabaseStatus.Health.CHANGING);
        Optional<String> restarting = new Restarts(now).nextStandby();
        Stream.concat(state.places().stream().filter(state::wantsCopyOn), received.keySet().stream()).distinct().forEach(node -> {
            boolean leaves = now.reportFrom(node).filter(report -> report.host().intent() != Report.Intent.STAYS).isPresent();
            orders.put(node, new Order(state, upstream, now.pressure(), sizeBytes, now.replayLagBytes(node), leaves && !maySwitch,
                    now.canSpare(node), restarting.equals(Optional.of(node)), now.primaryIsUnfit()));
        });
        return orders;
    }

    /** Of a state that has a definition. */
    public DatabaseStatus status(DatabaseState state) {
        return Statuses.of(view(state));
    }

    public Optional<Upstream> servingPrimary(DatabaseState state) {
        return Optional.of(view(state)).filter(DatabaseView::serves).flatMap(DatabaseView::lead).map(Report.Lead::upstream);
    }

    /** Whether every place that is up has reported, or has had its time. A status before that would name copies as away. */
    public boolean isInformed(DatabaseState state) {
        DatabaseView now = view(state);
        return !state.exists() || !state.open() || state.places().stream().noneMatch(node -> isAboutToReport(now, node));
    }

    private boolean isAboutToReport(DatabaseView now, String node) {
        return nodes.reachable().contains(node) && now.reportFrom(node).isEmpty()
                && !lasts("silent " + node, 3 * REPORT_INTERVAL_MILLIS);
    }

    private List<Event> elect(DatabaseView now) {
        Election election = new Election(now);
        return election.hasQuorum() && lasts("quorum", election.graceMillis()) ? election.decide() : List.of();
    }

    /** A primary that may still serve is fenced only if another can be elected. */
    private List<Event> failOver(DatabaseView now) {
        if (!now.canElect()) {
            return List.of();
        }
        Member primary = now.state().primary().orElseThrow();
        String reason;
        if (now.primaryReport().filter(Report::resigned).isPresent()) {
            reason = "has ended";
        } else if (now.primaryReport().filter(report -> !report.intact()).isPresent()) {
            reason = "has failed";
        } else if (now.isReplaced(primary)) {
            reason = "has lost its data";
        } else if (now.reportOf(primary).isEmpty()
                && (!nodes.reachable().contains(primary.node()) || lasts("no primary", SILENT_PRIMARY_MILLIS))) {
            reason = "is away";
        } else if (now.primaryIsUnfit()
                && now.state().standbys().stream().filter(member -> member.votes() && isProvenFit(now, member)).count()
                        >= now.state().quorum()) {
            reason = now.primaryReport().orElseThrow().checkup().fault().orElseThrow().text();
        } else {
            return List.of();
        }
        return List.of(new Event.ElectionBegun("the primary on " + primary.node() + " " + reason));
    }

    /** Whether it has passed a probe that began after the primary's fault was heard. So a fault of all copies moves nothing. */
    private boolean isProvenFit(DatabaseView now, Member standby) {
        if (!now.isFit(standby)) {
            return false;
        }
        ReceivedReport last = received.get(standby.node());
        return lasts("unfit", nowMillis - last.atMillis() + last.report().checkup().probeAgeMillis() + REPORT_INTERVAL_MILLIS);
    }

    /** A primary restarts by a switchover. It is its own successor if no standby is as well off. */
    private List<Event> restart(DatabaseView now) {
        Restarts restarts = new Restarts(now);
        if (!now.serves() || !now.canElect() || !restarts.isPrimaryDue()
                || (restarts.hasStartingStandby() && !lasts("restart", STARTING_STANDBY_MILLIS))) {
            return List.of();
        }
        Member primary = now.state().primary().orElseThrow();
        Member next = successors(now).findFirst().filter(best -> now.penalty(best).compareTo(now.penalty(primary)) <= 0)
                .orElse(primary);
        return List.of(new Event.HandOverBegun(next.token(), "its servers restart"));
    }

    /** Moves the primary to a standby that is better off. */
    private List<Event> relieve(DatabaseView now) {
        if (!now.serves() || !now.canElect()) {
            return List.of();
        }
        PrimaryPenalty penalty = now.penalty(now.state().primary().orElseThrow());
        List<Member> better = successors(now).filter(member -> now.penalty(member).compareTo(penalty) < 0
                && (penalty != PrimaryPenalty.UNFIT || isProvenFit(now, member))).toList();
        // The successor of a node that stops needs a standby of its own.
        boolean due = penalty == PrimaryPenalty.STOPPING ? better.size() > 1
                : !better.isEmpty() && lasts("burden", PENALTY_MILLIS);
        return due && now.primaryReport().orElseThrow().host().intent() != Report.Intent.STOPS_WITH_CLOUD
                ? List.of(new Event.HandOverBegun(better.getFirst().token(), now.primaryNode() + " " + penalty.words))
                : List.of();
    }

    /** The best comes first. */
    private static Stream<Member> successors(DatabaseView now) {
        return now.followingVoters().stream().sorted(Comparator.comparing(now::penalty).thenComparing(now::flushLagBytes));
    }

    private DatabaseView view(DatabaseState state) {
        Map<String, Report> reports = new TreeMap<>();
        received.forEach((node, last) -> reports.put(node, last.report()));
        return new DatabaseView(state, reports, nodes, state.places().stream()
                .filter(node -> reports.containsKey(node)
                        ? isStuck(state, reports.get(node)) && lasts("stuck " + node, rebuildAfterMillis)
                        : lasts("silent " + node, rebuildAfterMillis))
                .collect(Collectors.toSet()));
    }

    /** Its node lacks the room or the engine, or cannot reach the primary's server, for example. */
    private boolean isStuck(DatabaseState state, Report report) {
        boolean hasPrimary = received.values().stream().anyMatch(last -> last.report().lead().isPresent());
        return switch (report.role()) {
            case PRIMARY -> false;
            case STANDBY -> (report.corrupt() && state.member(report.token()).filter(Member::votes).isEmpty())
                    || (report.checkup().has(ServerHealth.Cause.MACHINE) && hasFitPrimary())
                    || hasBetterSite(state, report.host().node());
            case COPYING, REWINDING -> !lasts("repair " + report.host().node(), PROMISING_REPAIR_MILLIS);
            case STARTING, FAILED, AWAY -> hasPrimary || !report.intact();
        };
    }

    private boolean hasFitPrimary() {
        return received.values().stream()
                .anyMatch(last -> last.report().lead().isPresent() && !last.report().checkup().isUnfit());
    }

    /** Whether the node lacks extensions of the database, and a node that has them all has no voter yet. */
    private boolean hasBetterSite(DatabaseState state, String node) {
        DatabaseView now = new DatabaseView(state, Map.of(), nodes, Set.of());
        return !now.missingExtensions(node).isEmpty() && nodes.sites().stream().anyMatch(site -> site.isOpenTo(state.definition())
                && site.missingExtensions(state.definition()).isEmpty() && !now.hasVoterOn(site.host().node()));
    }

    /** Notes that a condition holds, and tells whether each plan has noted it for so long. */
    private boolean lasts(String condition, long millis) {
        long since = sinceMillis.computeIfAbsent(condition, key -> formerSinceMillis.getOrDefault(key, nowMillis));
        return nowMillis - since >= millis;
    }

    private static DatabaseException conflict(DatabaseState state, String problem) {
        return new DatabaseException(
                DatabaseException.Reason.CONFLICT, "the database " + state.definition().name() + " " + problem);
    }
}
