package io.lazuli.api.cluster;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Permission;
import java.util.List;

/** What operators do with the cloud's nodes. Each wish is durable when it is answered, and is carried out by and by. */
public final class NodeApi {

    public static final Endpoint<OfNode, Empty> DRAIN = Endpoint.post(
            "/nodes/{node}/drain", Permission.OPERATE, OfNode.class, Empty.class,
            "Moves instances and traffic away from a node").answering(202);
    public static final Endpoint<OfNode, Empty> RESUME = Endpoint.post(
            "/nodes/{node}/resume", Permission.OPERATE, OfNode.class, Empty.class,
            "Takes a drained node back into service").answering(202);
    public static final Endpoint<RemoveNode, Empty> REMOVE = Endpoint.post(
            "/nodes/{node}/remove", Permission.OWN, RemoveNode.class, Empty.class,
            "Moves all data away from a node").answering(202);
    public static final Endpoint<OfNode, Empty> REPLACE = Endpoint.post(
            "/nodes/{node}/replace", Permission.OWN, OfNode.class, Empty.class,
            "Gives up a dead node, and makes its copies anew").answering(202);
    public static final Endpoint<FindLosses, Losses> LOSSES = Endpoint.post(
            "/nodes/{node}/losses", Permission.OWN, FindLosses.class, Losses.class,
            "Tells what would be lost if a node's data directory were deleted now").changingNothing();
    public static final Endpoint<Stopping, Empty> STOPPING = Endpoint.post(
            "/stopping", Permission.OPERATE, Stopping.class, Empty.class,
            "Announces that nodes stop; if no compute node is left then, instances stop instead of moving");

    /** The largest listing of a node's disk that a request may have. */
    public static final int MAX_DISK_BYTES = 8 << 20;

    private NodeApi() {}

    public record OfNode(@InPath String node) {}

    public record RemoveNode(
            @InPath("Its id, or the host:port of its Raft port") String node,
            @InQuery(value = "Whether its copies may go without others in their place", fallback = "false")
            Boolean fewerCopies) {}

    public record FindLosses(
            @InPath("Its id; the cloud may have removed it") String node,
            @InBody(value = "Its data directory; without it only the cloud's records count", optional = true,
                    maxBytes = MAX_DISK_BYTES) NodeDisk disk) {}

    public record Losses(List<Loss> losses) {}

    /**
     * @param text whole sentences that name the data, and how to save them
     * @param pending whether the node runs and can save them by itself
     */
    public record Loss(String text, boolean pending) {}

    public record Stopping(@InQuery(name = "node") List<String> nodes) {}
}
