package io.lazuli.storage.store;

import io.lazuli.storage.store.local.StoreNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.cluster.typed.Cluster;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/** Adds to the failure of a test when its nodes started and stopped, and what each knows of Raft and of the cluster. */
public final class CloudReport implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {

    /** A replica that hangs may hold the lock that its status needs. */
    private static final long ANSWER_SECONDS = 10;

    private final Supplier<TestCloud> cloud;

    /** @param cloud of the test, or null while it has none */
    public CloudReport(Supplier<TestCloud> cloud) {
        this.cloud = cloud;
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw explained(failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw explained(failure);
    }

    private Throwable explained(Throwable failure) {
        TestCloud failed = cloud.get();
        if (failed != null) {
            List<String> lines = new ArrayList<>(failed.history());
            failed.nodes().forEach(node -> lines.add(node.id + ":\n  " + stateInTime(node)));
            Throwable report = new AssertionError("the cloud at the failure:\n" + String.join("\n", lines));
            report.setStackTrace(new StackTraceElement[0]);
            failure.addSuppressed(report);
        }
        return failure;
    }

    private static String stateInTime(TestCloud.Node node) {
        return CompletableFuture.supplyAsync(() -> state(node), work -> Thread.ofPlatform().daemon().start(work))
                .orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                .exceptionally(failure -> "its state is unknown: " + failure).join();
    }

    private static String state(TestCloud.Node node) {
        List<String> lines = new ArrayList<>();
        Cluster cluster = Cluster.get(node.system);
        lines.add(cluster.selfMember() + " sees " + cluster.state());
        LeaderBoard board = node.stores.leaderBoard();
        lines.add("leaders as heard: " + board.groups().stream().flatMap(group -> board.leaderOf(group).stream()).toList());
        if (node.storeNode.isPresent()) {
            StoreNode store = node.storage();
            lines.add(store.self() + " keeps groups " + store.kept() + ", damage: " + store.damage().findings());
            store.kept().stream().flatMap(group -> store.raft(group).stream())
                    .forEach(raft -> lines.add(raft.status() + ", contradiction: " + raft.integrity().contradiction()));
        }
        return String.join("\n  ", lines);
    }
}
