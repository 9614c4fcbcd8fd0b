package io.lazuli.database.copy;

import io.lazuli.database.model.DatabaseStatus.Role;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.Server;
import io.lazuli.database.model.Server.Observation;
import io.lazuli.database.model.ServerHealth;
import io.lazuli.database.model.StartSettings;
import io.lazuli.database.model.Upstream;
import io.lazuli.database.model.WalPosition;
import io.lazuli.database.plan.DatabaseState;
import io.lazuli.database.plan.Member;
import io.lazuli.database.plan.Order;
import io.lazuli.database.plan.Report;
import io.lazuli.database.plan.Term;
import io.lazuli.database.plan.Term.Phase;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Reconciles one server with its newest order, step by step. All I/O goes through {@link Server} and {@link CopyEnvironment},
 * so the simulation runs this class unchanged. One thread calls it, and a step blocks.
 */
public final class CopyReconciler {

    /** A server that has failed to answer twice, and for so long, counts as failed. */
    private static final long FAILED_AFTER_MILLIS = 3_000;
    private static final long KILL_AFTER_MILLIS = 60_000;
    /** A standby that receives nothing for so long compares its log again. The WAL that it needs may be gone. */
    private static final long STALLED_AFTER_MILLIS = 10_000;
    /** A server that somebody else promotes commits nothing. Ended at once, it would make {@code pg_ctl} report a failure. */
    private static final long FOREIGN_GRACE_MILLIS = 1_000;
    private static final long FLOOR_INTERVAL_MILLIS = 5_000;
    /** After so many failed starts or rewinds in a row, or so many failed attempts to follow, the data are copied afresh. */
    private static final int MAX_REPAIRS = 3;
    /** After so many failed fences or writes of its record in a row, no election counts on the copy. */
    private static final int MAX_LOCAL_FAILURES = 3;

    private interface ServerCall<T> {
        T call() throws IOException, InterruptedException;
    }

    private final Server server;
    private final CopyEnvironment environment;
    private final CopyRecordStore recordStore;
    private Role role = Role.STARTING;
    private Optional<WalPosition> fencedAt = Optional.empty();
    private Optional<Leadership> leadership = Optional.empty();
    private boolean following;
    private boolean cold = true;
    private boolean corrupt;
    private boolean foreign;
    /** Present while a server runs that somebody else has promoted. */
    private OptionalLong promotedAtMillis = OptionalLong.empty();
    private boolean primaryIsUnfit;
    /** A bad page that comes back with new data is on the other copies too. Copying again would never end. */
    private boolean recopiedForCorruption;
    private String lastRepair = "";
    private Observation seen = Observation.NONE;
    private boolean seenInStep;
    private String problem = "";
    private int failedRepairs;
    /** How often in a row the server has ended in this epoch after it began to follow, and before it streamed. */
    private int failedFollows;
    private int failedFences;
    private int unansweredCalls;
    private long unansweredSinceMillis;
    private long streamedAtMillis;
    private long floorAtMillis;

    private CopyReconciler(Server server, CopyEnvironment environment, CopyRecordStore recordStore) {
        this.server = server;
        this.environment = environment;
        this.recordStore = recordStore;
        this.floorAtMillis = environment.nowMillis();
    }

    /**
     * Kills any server that an earlier process has left running. The result is empty for a copy without a valid record, until
     * there is an order.
     */
    public static Optional<CopyReconciler> open(
            CopyEnvironment environment, Optional<Order> order, Function<Definition, Server> servers)
            throws IOException, InterruptedException {
        Optional<CopyRecordStore> recordStore = CopyRecordStore.open(environment, order);
        if (recordStore.isEmpty()) {
            return Optional.empty();
        }
        Server server = servers.apply(recordStore.get().record().definition());
        server.kill();
        return Optional.of(new CopyReconciler(server, environment, recordStore.get()));
    }

    /** Whether the order is to erase this copy. */
    public boolean isDismissedBy(Order order) {
        DatabaseState state = order.state();
        return !state.exists() || (!recordStore.isOutdated(state) && !state.wantsCopyOn(environment.host().node()));
    }

    /** Takes the next step, and publishes a report. Returns false after a failure, which the report names. */
    public boolean step(Optional<Order> newest) throws InterruptedException {
        seenInStep = false;
        try {
            if (server.pid() == 0) {
                if (leadership.isPresent() || following) {
                    environment.note("has lost its server");
                }
                if (following && role != Role.STANDBY) {
                    failedFollows++;
                }
                standDown();
            }
            if (newest.isPresent() && !recordStore.isOutdated(newest.get().state())) {
                obey(newest.get());
            }
            problem = "";
        } catch (IOException | RuntimeException e) {
            String text = e instanceof IOException && e.getMessage() != null ? e.getMessage() : e.toString();
            if (!text.equals(problem)) {
                environment.note("has a problem: " + text);
            }
            problem = text;
        } finally {
            role = isRepairing() ? Role.STARTING : role;
        }
        publish();
        return problem.isEmpty();
    }

    /** False while the next step is worth taking soon. */
    public boolean isSettled() {
        return leadership.map(Leadership::isSettled).orElse(role == Role.STANDBY);
    }

    public boolean leads(long epoch) {
        return leadership.isPresent() && recordStore.record().epoch() == epoch;
    }

    /** The end of a primary's flushed WAL, if the last step has read it. */
    public OptionalLong flushedLsn() {
        return seenInStep ? OptionalLong.of(seen.position().lsn()) : OptionalLong.empty();
    }

    public boolean hasReplicated(long lsn) {
        return leadership.filter(lead -> lead.hasReplicated(lsn)).isPresent();
    }

    /** Withdraws the copy from the edges' routes, and stops its server. */
    public void close(boolean cleanly) throws IOException, InterruptedException {
        standDown();
        publish();
        if (cleanly) {
            server.stop();
        } else {
            server.kill();
        }
    }

    private void obey(Order order) throws IOException, InterruptedException {
        DatabaseState state = order.state();
        Term term = state.term();
        boolean newEpoch = term.epoch() > recordStore.record().epoch();
        if (newEpoch) {
            standDown();
            failedFollows = 0;
        }
        primaryIsUnfit = order.primaryIsUnfit();
        server.tune(state.definition());
        renounceIfForeign(state);
        Optional<Member> self = recordStore.obey(state);
        if (newEpoch) {
            publish();
        }
        if (promotedAtMillis.isPresent()) {
            if (server.pid() != 0 && environment.nowMillis() - promotedAtMillis.getAsLong() < FOREIGN_GRACE_MILLIS) {
                return;
            }
            server.kill();
            promotedAtMillis = OptionalLong.empty();
        }
        if (self.isEmpty() || term.phase() == Phase.FENCING) {
            if (term.timeline() == 0 && self.filter(Member::votes).isPresent() && !server.hasData()) {
                found(state.definition());
            }
            fence(state);
        } else if (self.get().token().equals(term.primary())) {
            lead(order);
        } else {
            follow(order, self.get());
        }
    }

    /** A copy that somebody else has promoted gives up its vote. The only voter has all that there is, and keeps it. */
    private void renounceIfForeign(DatabaseState state) throws IOException {
        boolean before = foreign;
        foreign = server.isForeign();
        if (foreign && !before) {
            standDown();
            promotedAtMillis = OptionalLong.of(environment.nowMillis());
        }
        Optional<Member> known = state.member(recordStore.record().token());
        if (foreign && known.filter(member -> member.standing() != Member.VotingState.LEARNER).isPresent()
                && !state.voters().equals(List.of(known.get()))) {
            standDown();
            recordStore.renew("somebody else has promoted its server");
        }
    }

    private void found(Definition definition) throws IOException, InterruptedException {
        if (!definition.seedNode().isEmpty()) {
            throw new IOException("the recovered data are missing");
        }
        server.initialize();
    }

    /** Returns whether the server receives nothing, and its log is as long as this member has promised. */
    private boolean fence(DatabaseState state) throws IOException, InterruptedException {
        if (fencedAt.isPresent()) {
            observe();
            return true;
        }
        standDown();
        Optional<WalPosition> end = server.hasData() ? ask(this::fenceServer) : Optional.empty();
        if (end.isEmpty()) {
            return false;
        } else if (!foreign && isForeignAt(end.get(), state)) {
            server.markForeign();
            renounceIfForeign(state);
            return false;
        } else if (end.get().compareTo(recordStore.record().floor()) < 0) {
            recordStore.renew("its WAL ends at " + end.get() + ", but had reached " + recordStore.record().floor());
            return false;
        }
        recordStore.setFloor(end.get());
        fencedAt = end;
        return true;
    }

    /**
     * The promotion may have come while this server was fenced, or under a release that left no mark. The timeline tells that
     * only after a start of the node: a running standby can follow its primary to a timeline of which it has had no order yet.
     */
    private boolean isForeignAt(WalPosition end, DatabaseState state) throws IOException {
        Term term = state.term();
        return server.isForeign() || (cold && term.timeline() > 0 && !term.acceptsLoss() && end.timeline() > term.timeline());
    }

    /** A server that crashes late in each replay has answered in between, so only a fence that ends resets the count. */
    private Optional<WalPosition> fenceServer() throws IOException, InterruptedException {
        try {
            Optional<WalPosition> end = server.fence();
            failedFences = end.isPresent() ? 0 : failedFences;
            return end;
        } catch (IOException e) {
            failedFences++;
            throw e;
        }
    }

    private void lead(Order order) throws IOException, InterruptedException {
        DatabaseState state = order.state();
        if (hasResigned()) {
            // A promotion that has failed may have left a primary.
            publish();
            server.kill();
            unansweredCalls = 0;
            return;
        } else if (leadership.isEmpty()) {
            if (!fence(state)) {
                return;
            }
            recordStore.lead();
            fencedAt = Optional.empty();
            server.promote(state.term().timeline(), Leadership.standbys(state));
            leadership = Optional.of(new Leadership(new Upstream(server.address(), state.term().timeline(), server.password())));
            takeRole(Role.PRIMARY);
        }
        Leadership lead = leadership.orElseThrow();
        lead.see(observe());
        if (state.term().phase() == Phase.HANDING_OVER) {
            handOver(lead);
            return;
        }
        try {
            if (!lead.hasApplied(state)) {
                server.configure(state.definition(), Leadership.standbys(state));
                lead.apply(state, observe());
            }
        } catch (IOException e) {
            // Clients write on while a change fails.
            limitWrites(order);
            throw e;
        }
        limitWrites(order);
        raiseFloor();
    }

    /** The local disk pressure applies even while no supervisor runs. */
    private void limitWrites(Order order) throws IOException, InterruptedException {
        server.limitWrites(Collections.max(List.of(order.room(), environment.host().room())));
    }

    private void handOver(Leadership lead) throws IOException, InterruptedException {
        if (!lead.drains()) {
            try {
                // A checkpoint would make a deleted WAL segment anew, and commits after that gap could be lost.
                if (!server.checkup().has(ServerHealth.Cause.FILES)) {
                    server.checkpoint();
                }
            } finally {
                lead.beginDrain(environment.nowMillis());
            }
        } else if (lead.isDrained(seen.transactions(), environment.nowMillis())) {
            server.stop();
            standDown();
        }
    }

    private void follow(Order order, Member self) throws IOException, InterruptedException {
        if (environment.host().room() == DiskPressure.FULL && order.mayPause()) {
            fence(order.state());
            throw new IOException("its disk is full, so it receives no WAL");
        }
        if (following && needsRestart(order)) {
            environment.note("restarts its server");
            standDown();
            publish();
            server.stop();
        }
        // A copy with a bad page may be the only standby. It keeps its data for as long as it has a vote.
        boolean discards = (isDamaged() || foreign) && self.standing() == Member.VotingState.LEARNER
                && order.upstream().isPresent();
        if (following && !discards && keepsFollowing(order.upstream().isPresent())) {
            return;
        } else if (order.upstream().isEmpty()) {
            fence(order.state());
            return;
        }
        Upstream upstream = order.upstream().get();
        if (!server.hasData() || discards || failedRepairs >= MAX_REPAIRS || cannotFollow(order)) {
            copy(order, self);
        } else if (fence(order.state())) {
            switch (server.compare(upstream)) {
                case BEHIND -> {
                    fencedAt = Optional.empty();
                    server.follow(upstream, self.slot(), self.applicationName(order.state().term().epoch()));
                    following = true;
                    streamedAtMillis = environment.nowMillis();
                }
                case DIVERGED -> {
                    beginRepair(Role.REWINDING, "is rewound to " + upstream);
                    failedRepairs++;
                    server.rewind(upstream, self.slot());
                }
                case STRANGE -> copy(order, self);
            }
        }
    }

    /**
     * Damaged WAL can pass each fence, and end the server only when it asks the primary for more. Such a copy can still be
     * elected, so it keeps its data while the primary or the disk may be the cause.
     */
    private boolean cannotFollow(Order order) throws IOException {
        return failedFollows >= MAX_REPAIRS && !primaryIsUnfit && environment.host().room() != DiskPressure.FULL
                && environment.hasRoomFor(order.sizeBytes());
    }

    private boolean needsRestart(Order order) {
        ServerHealth serverHealth = server.checkup();
        return serverHealth.has(ServerHealth.Cause.CONFIGURATION) || (order.mayRestart() && serverHealth.refusal().isEmpty()
                && !serverHealth.started().equals(StartSettings.of(order.state().definition().options())));
    }

    /** Files that an unfit primary may lack too are no reason for a new copy. */
    private boolean isDamaged() {
        return corrupt || (server.checkup().has(ServerHealth.Cause.FILES) && (leadership.isPresent() || !primaryIsUnfit));
    }

    /** A standby keeps following while its order names no primary, because only the supervisor may be down. */
    private boolean keepsFollowing(boolean knowsPrimary) throws IOException, InterruptedException {
        observe();
        long nowMillis = environment.nowMillis();
        if (seen.streaming()) {
            streamedAtMillis = nowMillis;
            takeRole(Role.STANDBY);
        } else {
            role = Role.STARTING;
        }
        raiseFloor();
        return !knowsPrimary || nowMillis - streamedAtMillis < STALLED_AFTER_MILLIS;
    }

    private void raiseFloor() throws IOException {
        long nowMillis = environment.nowMillis();
        if (nowMillis - floorAtMillis >= FLOOR_INTERVAL_MILLIS && seen.position().compareTo(recordStore.record().floor()) > 0) {
            recordStore.setFloor(seen.position());
            floorAtMillis = nowMillis;
        }
    }

    private void copy(Order order, Member self) throws IOException, InterruptedException {
        if (!environment.hasRoomFor(order.sizeBytes())) {
            throw new IOException("its disk has no room for a new copy");
        } else if (primaryIsUnfit && server.hasData() && self.votes()) {
            throw new IOException("it keeps its data for as long as the primary cannot serve");
        }
        Upstream upstream = order.upstream().orElseThrow();
        beginRepair(Role.COPYING, "is copied from " + upstream);
        server.copyFrom(upstream, self.slot());
        recopiedForCorruption |= corrupt;
        corrupt = false;
        foreign = false;
        seen = Observation.NONE;
        failedRepairs = 0;
        failedFollows = 0;
    }

    private void beginRepair(Role repair, String words) throws IOException {
        standDown();
        recordStore.setFloor(WalPosition.NONE);
        role = repair;
        failedFences = 0;
        unansweredCalls = 0;
        if (problem.isEmpty() || !words.equals(lastRepair)) {
            environment.note(words);
        }
        lastRepair = words;
        publish();
    }

    private Observation observe() throws IOException, InterruptedException {
        seen = ask(server::observe);
        seenInStep = true;
        corrupt |= seen.corrupt() && !recopiedForCorruption;
        return seen;
    }

    /** Makes a call that needs no other node, so its failure is that of this server. */
    private <T> T ask(ServerCall<T> call) throws IOException, InterruptedException {
        if (unansweredCalls == 0) {
            unansweredSinceMillis = environment.nowMillis();
        }
        try {
            T answer = call.call();
            unansweredCalls = 0;
            return answer;
        } catch (IOException e) {
            unansweredCalls++;
            if (e instanceof Server.DamagedException) {
                failedRepairs++;
            } else if (server.pid() != 0 && isSilentFor(KILL_AFTER_MILLIS)) {
                environment.note("ends its server, which does not answer");
                unansweredCalls = 0;
                server.kill();
            }
            throw e;
        }
    }

    private boolean isSilentFor(long millis) {
        return unansweredCalls > 1 && environment.nowMillis() - unansweredSinceMillis >= millis;
    }

    private boolean isRepairing() {
        return role == Role.COPYING || role == Role.REWINDING;
    }

    private boolean hasResigned() {
        return leadership.isEmpty() && recordStore.record().ledEpoch() == recordStore.record().epoch();
    }

    private void takeRole(Role next) {
        if (role != next) {
            environment.note(
                    "is " + (next == Role.PRIMARY ? "the primary" : "a standby") + " in epoch " + recordStore.record().epoch());
        }
        role = next;
        cold = false;
        failedRepairs = 0;
        failedFollows = 0;
    }

    /** Forgets what the server does. It is fenced before it does anything else. */
    private void standDown() {
        role = Role.STARTING;
        fencedAt = Optional.empty();
        leadership = Optional.empty();
        following = false;
    }

    private void publish() {
        CopyRecord record = recordStore.record();
        long pid = server.pid();
        boolean failed = isSilentFor(FAILED_AFTER_MILLIS)
                || Math.max(failedFences, recordStore.failedSaves()) >= MAX_LOCAL_FAILURES;
        Report.Figures figures = new Report.Figures(seen.position().lsn(), seen.sizeBytes(), pid == 0 ? 0 : seen.connections(),
                pid, pid == 0 ? Optional.empty() : Optional.of(server.address()));
        String told = problem.isEmpty() && seen.corrupt() && recopiedForCorruption
                ? "a page has a wrong checksum even after a fresh copy; use REINDEX, or restore a backup" : problem;
        environment.publish(record.definition(), new Report(environment.host(), record.token(), record.marks(), record.revision(),
                record.epoch(), failed ? Role.FAILED : role, !failed && !isRepairing() && server.hasData(), cold, isDamaged(),
                fencedAt.filter(end -> !failed), hasResigned(), leadership.map(Leadership::report), figures, told, foreign,
                ServerHealth.NONE));
    }
}
