package io.lazuli.cli.node;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.storage.LostBlobApi;
import io.lazuli.api.storage.PartitionApi;
import io.lazuli.api.storage.PlacementApi;
import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Patience;
import io.lazuli.cli.database.DatabaseClient;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.time.Duration;
import java.util.Optional;

/** Follows the removal of a storage node. */
public final class NodeRemoval {

    /** A page of the search for lost blobs may wait for nodes that hang. */
    private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(40);

    private final String name;
    private final Console console;
    private final int timeoutSeconds;
    /** The slot table may be the last to know which id and address belong together, and it forgets a dead node too. */
    private Optional<PlacementApi.Member> member = Optional.empty();
    private boolean mayHideChunks;

    /** @param name of the node, or the address of its Raft port */
    public NodeRemoval(String name, Console console, int timeoutSeconds) {
        this.name = name;
        this.console = console;
        this.timeoutSeconds = timeoutSeconds;
    }

    /** Returns the node's id, or else its address, when the others have all that it held. */
    public String await(AdminClient admin) {
        long deadline = System.nanoTime() + timeoutSeconds * 1_000_000_000L;
        StatusApi.Status status = admin.call(StatusApi.STATUS);
        for (Optional<String> pending = pending(admin, status); pending.isPresent(); pending = pending(admin, status)) {
            if (System.nanoTime() - deadline > 0) {
                throw new CliException(name + " still holds data after " + timeoutSeconds + " s; the cloud goes on moving them"
                        + (status.placement() == null ? "" : " (" + pending.get() + ")"));
            }
            console.progress(pending.get());
            Processes.pauseLong();
            status = admin.call(StatusApi.STATUS);
        }
        new DatabaseClient(admin, console).awaitNoCopyOn(() -> idIn(admin.call(StatusApi.STATUS)), deadline);
        new VolumeMoves(admin, idIn(status), console).await(deadline);
        if (mayHideChunks) {
            requireAllBlobs(admin.impatient(PAGE_TIMEOUT), deadline);
        }
        return idIn(status);
    }

    /** Only the rows of blobs tell whether bytes are lacking on all other nodes. */
    private void requireAllBlobs(AdminClient admin, long deadlineNanos) {
        String marker = "";
        while (marker != null) {
            console.progress("checking that no blob needs " + name);
            LostBlobApi.SearchLostBlobs search = new LostBlobApi.SearchLostBlobs(marker);
            LostBlobApi.LostBlobs page = Patience.patiently(() -> admin.call(LostBlobApi.SEARCH, search));
            if (!page.blobs().isEmpty()) {
                throw new CliException("do not wipe " + name + ": it may have the only copies of the blobs that 'lazuli blob"
                        + " lost' lists. Start it with all its disks, and repeat this command");
            }
            if (page.unread().isEmpty()) {
                marker = page.nextMarker();
            } else {
                console.progress("waiting for the rows of the container " + page.unread().getFirst());
                Processes.pauseLong();
            }
            if (marker != null && System.nanoTime() - deadlineNanos > 0) {
                throw new CliException("not all blobs are checked after " + timeoutSeconds + " s; wipe " + name
                        + " only when 'lazuli blob lost' finds none");
            }
        }
    }

    private Optional<String> pending(AdminClient admin, StatusApi.Status status) {
        remember(status.placement());
        if (holdsCopies(status)) {
            return Optional.of(RemovalProgress.describe(idIn(status), status.placement()));
        }
        PartitionApi.Chunks chunks = admin.call(PartitionApi.CHUNKS);
        remember(chunks.placement());
        mayHideChunks = RemovalProgress.mayHideChunks(idIn(status), chunks.placement());
        return RemovalProgress.pending(idIn(status), chunks);
    }

    private void remember(Placement placement) {
        member = member.or(() -> Optional.ofNullable(placement).flatMap(placed -> placed.member(name)));
    }

    private String idIn(StatusApi.Status status) {
        return member.map(PlacementApi.Member::node).orElseGet(() -> status.nodes().stream()
                .filter(node -> name.equals(node.endpoints().get("raft"))).map(StatusApi.Node::id).findFirst().orElse(name));
    }

    /** Also while a group has no leader that could say. */
    private boolean holdsCopies(StatusApi.Status status) {
        String address = status.nodes().stream().filter(node -> node.id().equals(name)).findFirst()
                .map(node -> node.endpoints().get("raft")).or(() -> member.map(PlacementApi.Member::address)).orElse(name);
        return status.groups().isEmpty() || status.groups().stream().anyMatch(group -> group.leader() == null
                || group.leader().isEmpty() || group.replicas().stream().anyMatch(replica -> replica.address().equals(address)));
    }
}
