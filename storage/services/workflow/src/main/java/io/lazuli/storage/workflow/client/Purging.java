package io.lazuli.storage.workflow.client;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.hub.HubRequest;
import io.lazuli.storage.workflow.proto.Ancestor;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.rows.Ancestry;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** One purge of many workflows. Children go before their parent, so a purge that was cut off can be repeated. */
final class Purging {

    /** Enough to share a commit, and few enough to leave the hub to others. */
    private static final int PAGE = 256;

    private final HubAccess hub;
    private final boolean recursive;
    private final AtomicInteger purged = new AtomicInteger();
    private volatile boolean expiring;

    /** @param recursive whether the finished children of all rounds go too, and theirs */
    Purging(HubAccess hub, boolean recursive) {
        this.hub = hub;
        this.recursive = recursive;
    }

    int purged() {
        return purged.get();
    }

    /** Fails if the workflow is open. */
    CompletionStage<Void> one(String id) {
        return hub.read(rows -> rows.head(id), Optional::isEmpty)
                .thenCompose(head -> head.map(this::purge).orElse(CompletableFuture.completedStage(null)));
    }

    /** Leaves out those that are open or not wanted. */
    CompletionStage<Void> finishedOf(List<String> ids, Predicate<Head> wanted) {
        if (ids.isEmpty()) {
            return CompletableFuture.completedStage(null);
        }
        int count = Math.min(PAGE, ids.size());
        return hub.read(rows -> rows.values(ids.subList(0, count).stream().map(HubRows::head).toList()),
                        values -> values.stream().allMatch(Optional::isEmpty))
                .thenCompose(values -> finished(values.stream().flatMap(Optional::stream)
                        .map(value -> HubRows.parse(Head.parser(), value)).filter(wanted).toList()))
                .thenCompose(done -> finishedOf(ids.subList(count, ids.size()), wanted));
    }

    /** Returns whether it has come to the end. */
    CompletionStage<Boolean> selected(Selection selection, String cursor, BooleanSupplier goesOn) {
        return hub.heads(selection, false, PAGE, cursor)
                .thenCompose(page -> finished(page.values()).thenCompose(done -> page.cursor().isEmpty() || !goesOn.getAsBoolean()
                        ? CompletableFuture.completedStage(page.cursor().isEmpty())
                        : selected(selection, page.cursor(), goesOn)));
    }

    /** Each page looks at the pause, because a restored hub may take the name meanwhile. */
    CompletionStage<Void> endedBy(long millis, String cursor) {
        expiring = true;
        Selection selection = new Selection(Selection.ALL.phases(), 0, millis, "");
        return hub.read(rows -> rows.header().thenCompose(header -> header.filter(Header::getPaused).isPresent()
                        ? CompletableFuture.completedStage(new Listing.Page<String>(List.of(), ""))
                        : Listing.finished(rows, selection, PAGE, cursor)), page -> page.values().isEmpty())
                .thenCompose(page -> finishedOf(page.values(), head -> head.getCompletedMillis() <= millis).thenCompose(
                        done -> page.cursor().isEmpty() ? CompletableFuture.completedStage(null)
                        : endedBy(millis, page.cursor())));
    }

    /** Families go one after the other, because each reads a history and purges a page of its own. */
    private CompletionStage<Void> finished(List<Head> heads) {
        Map<Boolean, List<Head>> byFamily = heads.stream().filter(head -> Phase.of(head).isFinished())
                .collect(Collectors.partitioningBy(head -> recursive && head.getHasChildren()));
        CompletionStage<Void> done = Listing.all(byFamily.get(false).stream().map(this::purge)).thenAccept(all -> { });
        for (Head parent : byFamily.get(true)) {
            done = done.thenCompose(before -> purge(parent));
        }
        return done;
    }

    private CompletionStage<Void> purge(Head head) {
        boolean withChildren = recursive && Ancestry.mayHaveChildren(head) && Phase.of(head).isFinished();
        return (withChildren ? children(head) : CompletableFuture.<Void>completedStage(null))
                .thenCompose(done -> hub.change(Command.newBuilder().setId(head.getId()).setExecution(head.getExecution())
                        .setPurge(Events.NOTHING).setUnmetered(expiring)))
                .thenAccept(changed -> purged.addAndGet(changed ? 1 : 0));
    }

    /** Below format level 21 the history tells the children, and only those of the last round. */
    private CompletionStage<Void> children(Head parent) {
        Ancestor ancestor = Ancestry.of(parent);
        if (hub.hubs().hasRewindLevel()) {
            return awaitIndex().thenCompose(complete -> indexedChildren(ancestor, new byte[0]));
        }
        return !parent.getHasChildren() ? CompletableFuture.completedStage(null)
                : hub.read(rows -> hub.hubs().histories.read(rows, parent), Optional::isEmpty).thenCompose(history -> finishedOf(
                        history.stream().flatMap(read -> read.past().stream()).filter(Event::hasChildCreated)
                                .map(event -> event.getChildCreated().getId()).distinct().toList(),
                        child -> Ancestry.isChildOf(ancestor, child)));
    }

    /** A hub completes its index only while it is awake. */
    private CompletionStage<Void> awaitIndex() {
        return hub.atPlace(place -> hub.hubs().rows(place).header().thenCompose(header ->
                header.isEmpty() || header.get().getIndexed() ? CompletableFuture.completedStage(null)
                        : hub.ask(place, HubReply.Overview.class, HubRequest.Describe::new).thenAccept(awake -> {
                            throw new Retries.Passing("the hub still indexes the children of its workflows; try again");
                        })));
    }

    private CompletionStage<Void> indexedChildren(Ancestor parent, byte[] from) {
        return hub.atPlace(place -> hub.hubs().rows(place).page(Ancestry.children(parent.getId(), from, PAGE)))
                .thenCompose(page -> finishedOf(page.rows().stream().map(row -> HubRows.idOf(row.key())).toList(),
                        child -> Ancestry.isChildOf(parent, child)).thenCompose(
                                done -> page.more() ? indexedChildren(parent, page.next())
                                        : CompletableFuture.completedStage(null)));
    }
}
