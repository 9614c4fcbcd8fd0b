package io.lazuli.storage.partition.directory;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.directory.TableDirectoryRequest.FinishImport;
import io.lazuli.storage.partition.directory.TableEntry.State;
import io.lazuli.storage.partition.directory.TablePlan.Task;
import io.lazuli.storage.store.RowOp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What is to be done about the entry of a table or container that is imported, as a {@link TablePlan}. While it is staged, the
 * entry has only a name and a number, as that of a table without policies.
 */
final class ImportPlan {

    private static final TablePlan DONE = TablePlan.reply(new TableDirectoryReply.Done());

    private ImportPlan() {}

    static TablePlan begin(Optional<TableEntry> current, DirectoryKind kind, String staged, ContainerPlan.Place place) {
        if (!StagedName.matches(staged)) {
            return TablePlan.refuse(StorageErrorCode.INVALID_INPUT);
        }
        if (current.isPresent()) {
            return TablePlan.resume(current);
        }
        TableEntry entry = new TableEntry(State.CREATING, staged, place.number(), List.of());
        PartitionId first = new RangeName(kind, place.account(), place.number(), place.number() + 1).in(place.group());
        return TablePlan.finishCreation(TablePlan.beginCreation(entry, first), entry);
    }

    static TablePlan abort(Optional<TableEntry> current) {
        return current.filter(entry -> StagedName.matches(entry.name())).map(entry -> destroy(List.of(), entry)).orElse(DONE);
    }

    /** @param current the entry that has the name which the staged one is to get */
    static TablePlan finish(Optional<TableEntry> current, Optional<TableEntry> staged, DirectoryKind kind, FinishImport request) {
        if (current.isPresent() && current.get().number() == request.number()) {
            return DONE;
        }
        if (staged.isEmpty() || !staged.get().isStaged() || staged.get().number() != request.number()) {
            return TablePlan.refuse(kind.notFound());
        }
        TableEntry entry = entryOf(request);
        List<RowOp> appear = List.of(new RowOp.Delete(TableDirectoryRows.tableKey(staged.get().key())), TablePlan.put(entry));
        if (current.isEmpty()) {
            return closedIfDeleted(entry, new TablePlan(appear, Optional.empty(), List.of(), DONE.reply()));
        }
        if (current.get().isUnfinished()) {
            return TablePlan.busy();
        }
        if (!request.replace()) {
            return TablePlan.refuse(kind.alreadyExists());
        }
        TableEntry old = current.get();
        return entry.state() == State.DELETED ? closedIfDeleted(entry, swap(appear, old)) : replace(appear, old);
    }

    private static TableEntry entryOf(FinishImport request) {
        ContainerState state = request.container();
        if (state == null) {
            return new TableEntry(State.LIVE, request.name(), request.number(), request.policies());
        }
        return new TableEntry(state.version() == null ? State.LIVE : State.DELETED, new ContainerState(
                request.name(), request.number(), state.modifiedTicks(), state.etag(), state.publicAccess(), state.metadata(),
                state.policies(), state.lease(), state.immutabilityMark(), state.deletedMillis(), state.retentionDays(),
                state.version(), state.pauses()));
    }

    private static TablePlan closedIfDeleted(TableEntry entry, TablePlan then) {
        return entry.state() == State.DELETED ? close(List.of(), entry, then) : then;
    }

    /**
     * The old ranges close first, so no stale route reaches them once the name leads to the new ones. A marked container is
     * searched before and after that, as for a deletion.
     */
    private static TablePlan replace(List<RowOp> appear, TableEntry old) {
        TableEntry replacing = old.in(State.REPLACING);
        List<RowOp> begin = List.of(TablePlan.put(replacing), TablePlan.putWork(replacing));
        if (old.container() == null || !old.container().immutabilityMark()) {
            return close(begin, old, swap(appear, old));
        }
        TablePlan refusal = TablePlan.refuse(StorageErrorCode.CONTAINER_HOLDS_IMMUTABLE_BLOBS);
        TablePlan whenClosed = search(old, swap(appear, old), giveUp(replacing).answering(refusal.reply()));
        return search(old, close(begin, old, whenClosed), refusal);
    }

    /** What was about to be replaced serves again. */
    static TablePlan giveUp(TableEntry replacing) {
        return new TablePlan(List.of(TablePlan.put(replacing)), Optional.of(new Task(Task.Kind.REOPEN, replacing.number())),
                List.of(TablePlan.put(replacing.in(State.LIVE)), new RowOp.Delete(DirectoryRows.workKey(replacing.key()))),
                DONE.reply());
    }

    /** One commit gives the name to the new entry, and another name to the old one, which is then deleted. */
    private static TablePlan swap(List<RowOp> appear, TableEntry old) {
        List<RowOp> ops = new ArrayList<>(appear);
        ops.add(new RowOp.Delete(DirectoryRows.workKey(old.key())));
        return destroy(ops, new TableEntry(State.DELETING, StagedName.ofReplaced(old.number()), old.number(), List.of()));
    }

    private static TablePlan destroy(List<RowOp> before, TableEntry entry) {
        TableEntry ending = entry.in(State.DELETING);
        List<RowOp> ops = new ArrayList<>(before);
        ops.add(TablePlan.put(ending));
        ops.add(TablePlan.putWork(ending));
        return TablePlan.finishDeletion(ops, ending);
    }

    private static TablePlan close(List<RowOp> ops, TableEntry entry, TablePlan then) {
        return TablePlan.first(ops, new Task(Task.Kind.CLOSE, entry.number()), new TablePlan.Next(then, then));
    }

    private static TablePlan search(TableEntry entry, TablePlan then, TablePlan ifImmutable) {
        return TablePlan.first(List.of(), new Task(Task.Kind.SEARCH, entry.number()), new TablePlan.Next(then, ifImmutable));
    }
}
