package io.lazuli.storage.partition.range;

import static io.lazuli.storage.partition.range.RangeFixture.EDGE;
import static io.lazuli.storage.partition.range.RangeFixture.ELSEWHERE;
import static io.lazuli.storage.partition.range.RangeFixture.FIRST;
import static io.lazuli.storage.partition.range.RangeFixture.SECOND;
import static io.lazuli.storage.partition.range.RangeFixture.bytes;
import static io.lazuli.storage.partition.range.RangeFixture.delete;
import static io.lazuli.storage.partition.range.RangeFixture.upsert;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.ActorTest;
import io.lazuli.storage.partition.table.EntityWrite;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A request of an import may arrive after its table has appeared and clients have changed it. */
class ImportedRowsTest extends ActorTest {

    private static final RangeReply DONE = new RangeReply.Done();
    private static final RangeReply MOVED = new RangeReply.Moved();

    private RangeFixture ranges;
    private ActorRef<RangeCommand> first;

    @BeforeEach
    void importTwoEntities() {
        ranges = new RangeFixture(kit);
        first = ranges.live("");
        assertEquals(DONE, importInto(first, FIRST, "a"));
        assertEquals(DONE, importInto(first, FIRST, "z"));
    }

    @Test
    void lateRowsUndoNoChangeOfAClientAlsoAfterARestart() {
        ranges.ticks(ranges.write(first, upsert("a", "r", "changed")));
        ranges.write(first, delete("z", "r"));

        assertEquals(MOVED, importInto(first, FIRST, "a"));
        ranges.stop(first);
        assertEquals(MOVED, importInto(ranges.spawn(FIRST, ""), FIRST, "z"));
        assertEquals(List.of("a/r=changed"), ranges.entities(FIRST));
    }

    @Test
    void importGoesOnAfterASplitAMergeAndAMove() {
        ActorRef<RangeCommand> second = split();
        assertEquals(DONE, importInto(first, FIRST, "b"));
        assertEquals(DONE, importInto(second, SECOND, "y"));
        merge(second);
        assertEquals(DONE, ranges.ask(first, new RangeRequest.Move(FIRST.toString(), ELSEWHERE.toString(), ranges.probe.ref())));

        assertEquals(DONE, importInto(ranges.spawn(ELSEWHERE, ""), ELSEWHERE, "c"));
        assertEquals(5, ranges.entities(ELSEWHERE).size());
    }

    @Test
    void changeOfAClientCountsInTheRangeThatAbsorbsIt() {
        ActorRef<RangeCommand> second = split();
        ranges.ticks(ranges.write(second, upsert("z", "r", "changed")));
        merge(second);

        assertEquals(MOVED, importInto(first, FIRST, "z"));
        assertEquals(List.of("a/r=imported", "z/r=changed"), ranges.entities(FIRST));
    }

    private ActorRef<RangeCommand> split() {
        assertEquals(DONE,
                ranges.ask(first, new RangeRequest.Split(FIRST.toString(), bytes("m"), SECOND.toString(), ranges.probe.ref())));
        return ranges.spawn(SECOND, "");
    }

    private void merge(ActorRef<RangeCommand> second) {
        assertEquals(DONE, ranges.ask(second, new RangeRequest.Retire(SECOND.toString(), ranges.probe.ref())));
        assertEquals(DONE,
                ranges.ask(first, new RangeRequest.Extend(FIRST.toString(), EDGE, SECOND.toString(), ranges.probe.ref())));
    }

    private RangeReply importInto(ActorRef<RangeCommand> range, PartitionId partition, String partitionKey) {
        EntityWrite entity = upsert(partitionKey, "r", "imported");
        RangeRequest.ImportedRow row = new RangeRequest.ImportedRow(
                RangeRows.entityKey(entity.key().encode()), RangeRows.entityValue(1, entity.properties()));
        return ranges.ask(range, new RangeRequest.Import(partition.toString(), List.of(row), 1, ranges.probe.ref()));
    }
}
