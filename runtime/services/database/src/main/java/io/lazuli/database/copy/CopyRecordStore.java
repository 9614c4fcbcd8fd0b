package io.lazuli.database.copy;

import io.lazuli.database.model.WalPosition;
import io.lazuli.database.plan.DatabaseState;
import io.lazuli.database.plan.Member;
import io.lazuli.database.plan.Order;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Persists a copy's {@link CopyRecord}. Each change is synced to disk before it takes effect. */
final class CopyRecordStore {

    /** Of starts that the supervisor has not stored, the oldest are forgotten. */
    private static final int MAX_MARKS = 32;

    private final CopyEnvironment environment;
    private CopyRecord record;
    private int failedSaves;

    private CopyRecordStore(CopyEnvironment environment) {
        this.environment = environment;
    }

    /** Records a start. The result is empty for a copy without a valid record, until an order names its database. */
    static Optional<CopyRecordStore> open(CopyEnvironment environment, Optional<Order> order) throws IOException {
        Optional<CopyRecord> found = environment.load().or(() -> order.map(first ->
                new CopyRecord(first.state().definition(), environment.randomWord(), List.of(), 0, 0, 0, WalPosition.NONE)));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        CopyRecord last = found.get();
        List<String> marks = new ArrayList<>(last.marks());
        marks.add(environment.randomWord());
        if (marks.size() > MAX_MARKS) {
            marks.remove(MAX_MARKS / 2);
        }
        CopyRecordStore recordStore = new CopyRecordStore(environment);
        recordStore.save(new CopyRecord(last.definition(), last.token(), List.copyOf(marks), last.revision(), last.epoch(),
                last.ledEpoch(), last.floor()));
        return Optional.of(recordStore);
    }

    CopyRecord record() {
        return record;
    }

    /** Returns the number of consecutive failed saves. */
    int failedSaves() {
        return failedSaves;
    }

    boolean isOutdated(DatabaseState state) {
        return state.revision() < record.revision() || state.term().epoch() < record.epoch();
    }

    /**
     * Persists the state's revision and epoch, which fences off older orders. Returns this copy as a member, once the state
     * includes its current start.
     */
    Optional<Member> obey(DatabaseState state) throws IOException {
        Optional<Member> known = state.member(record.token());
        int start = known.map(member -> record.marks().indexOf(member.mark())).orElse(0);
        if (start < 0 || known.filter(member -> !member.node().equals(environment.host().node())).isPresent()) {
            renew("its files are from before its last start, or from another node");
            return obey(state);
        }
        save(new CopyRecord(state.definition(), record.token(), record.marks().stream().skip(start).toList(), state.revision(),
                state.term().epoch(), record.ledEpoch(), record.floor()));
        return known.filter(member -> member.mark().equals(record.marks().getLast()));
    }

    /** Gives up the vote. The data stay. */
    void renew(String reason) throws IOException {
        environment.note("joins as a new member without a vote, because " + reason);
        save(new CopyRecord(record.definition(), environment.randomWord(), List.of(environment.randomWord()), record.revision(),
                record.epoch(), record.ledEpoch(), WalPosition.NONE));
    }

    void lead() throws IOException {
        save(record.epoch(), record.floor());
    }

    void setFloor(WalPosition floor) throws IOException {
        save(record.ledEpoch(), floor);
    }

    private void save(long ledEpoch, WalPosition floor) throws IOException {
        save(new CopyRecord(
                record.definition(), record.token(), record.marks(), record.revision(), record.epoch(), ledEpoch, floor));
    }

    private void save(CopyRecord next) throws IOException {
        if (!next.equals(record)) {
            failedSaves++;
            environment.save(next);
            failedSaves = 0;
            record = next;
        }
    }
}
