package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.api.workflow.WorkflowApi.ChildPage;
import io.lazuli.api.workflow.WorkflowApi.Descendant;
import io.lazuli.storage.workflow.client.HubClient;
import io.lazuli.storage.workflow.client.Selection;
import io.lazuli.storage.workflow.client.Snapshot;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.rows.Ancestry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reads a page of a workflow's children, and below them as many descendants as its limits allow. One read follows the other. */
final class ChildTree {

    private static final int MAX_NESTED_LISTS = 50;
    private static final int MAX_NESTED_CHILDREN = 10;
    private static final int MAX_DEPTH = 8;

    private final HubClient hub;
    /** Without the index each list is a scan, so only the page itself is read. */
    private final boolean indexed;
    private final List<Descendant> found = new ArrayList<>();
    private int nestedLists;

    private ChildTree(HubClient hub, boolean indexed) {
        this.hub = hub;
        this.indexed = indexed;
    }

    static CompletionStage<ChildPage> read(HubClient hub, Head parent, int max, String marker) {
        if (!Ancestry.mayHaveChildren(parent)) {
            return CompletableFuture.completedStage(new ChildPage(List.of(), null));
        }
        return hub.header().thenCombine(hub.list(Selection.childrenOf(parent), true, max, marker, false), (header, page) -> {
            ChildTree tree = new ChildTree(hub, header.getIndexed());
            return tree.addAll(parent, page.values(), 0)
                    .thenApply(done -> new ChildPage(tree.found, page.cursor().isEmpty() ? null : page.cursor()));
        }).thenCompose(stage -> stage);
    }

    private CompletionStage<Void> addAll(Head parent, List<Snapshot> children, int depth) {
        CompletionStage<Void> added = CompletableFuture.completedStage(null);
        for (Snapshot child : children) {
            added = added.thenCompose(before -> add(parent, child, depth));
        }
        return added;
    }

    private CompletionStage<Void> add(Head parent, Snapshot child, int depth) {
        Head head = child.head();
        WorkflowApi.Summary summary = Views.summary(child, List.of());
        boolean earlierRound = !Ancestry.isOfLastRound(parent, head);
        if (!indexed || !Ancestry.mayHaveChildren(head) || depth == MAX_DEPTH || nestedLists == MAX_NESTED_LISTS) {
            found.add(new Descendant(depth, summary, earlierRound, head.getHasChildren()));
            return CompletableFuture.completedStage(null);
        }
        nestedLists++;
        return hub.list(Selection.childrenOf(head), true, MAX_NESTED_CHILDREN, "", false).thenCompose(page -> {
            found.add(new Descendant(depth, summary, earlierRound, !page.cursor().isEmpty()));
            return addAll(head, page.values(), depth + 1);
        });
    }
}
