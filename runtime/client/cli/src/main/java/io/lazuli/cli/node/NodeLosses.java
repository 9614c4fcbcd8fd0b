package io.lazuli.cli.node;

import io.lazuli.api.cluster.NodeApi;
import io.lazuli.api.cluster.NodeApi.Loss;
import io.lazuli.api.cluster.NodeDisk;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.local.Processes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Asks the cloud what would be lost with a node's data directory. */
public final class NodeLosses {

    /** A node that has not saved its data by then is probably unable to. */
    private static final int MAX_PENDING_SECONDS = 300;

    private NodeLosses() {}

    /**
     * The answer is absent if the cloud is of a version that cannot tell.
     *
     * @param disk without it only the cloud's records count
     */
    public static Optional<List<Loss>> ask(AdminClient admin, String node, Optional<NodeDisk> disk) {
        NodeApi.FindLosses request = new NodeApi.FindLosses(node, disk.orElse(null));
        return Lookup.find(admin, NodeApi.LOSSES, request).map(found -> found.losses());
    }

    /** Asks again while the node is about to save all that is named, for at most five minutes. Returns the last answer. */
    public static List<Loss> awaitPending(Supplier<List<Loss>> question, int timeoutSeconds, Consumer<String> progress) {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(Math.min(timeoutSeconds, MAX_PENDING_SECONDS));
        List<Loss> losses = question.get();
        while (!losses.isEmpty() && losses.stream().allMatch(Loss::pending) && System.nanoTime() - deadlineNanos < 0) {
            progress.accept("waiting: " + losses.getFirst().text());
            Processes.pauseLong();
            losses = question.get();
        }
        return losses;
    }
}
