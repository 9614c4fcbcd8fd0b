package io.lazuli.api.storage;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Filtered;
import io.lazuli.api.InQuery;
import io.lazuli.api.Nullable;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Resource;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import io.lazuli.api.View;
import io.lazuli.api.storage.PlacementApi.Placement;
import java.util.List;

/** Where the data are: ranges of rows, and the bytes of blobs. */
public final class PartitionApi {

    public static final Endpoint<ListRanges, Ranges> RANGES = Endpoint.get(
            "/partitions", Permission.READ, ListRanges.class, Ranges.class,
            "Lists the ranges of tables, containers or queues").revealing(Reveals.DATA).on(Target.ANY);
    public static final Endpoint<Empty, Chunks> CHUNKS = Endpoint.get(
            "/chunks", Permission.READ, Empty.class, Chunks.class, "Shows the bytes of blobs on each storage node");

    private PartitionApi() {}

    /** Containers and queues take the place of tables. A queue is one range, of which only the number of messages is known. */
    public enum Kind { TABLES, CONTAINERS, QUEUES }

    public record ListRanges(
            @InQuery(fallback = "100") @Range(min = 1, max = 1_000) Integer maxTables,
            @InQuery(fallback = "tables") Kind kind,
            @InQuery(value = "The nextMarker of the page before", fallback = "") String marker) {}

    public record Ranges(List<KeyRange> ranges, @Omittable String nextMarker) implements Filtered<Ranges> {

        /** The bounds of a range are keys of rows, which a reader does not see. */
        @Override
        public Ranges visibleIn(View view) {
            return new Ranges(view.seen(ranges, range -> Resource.account(range.account())).stream()
                    .map(range -> view.may(Permission.OPERATE, Resource.account(range.account())) ? range : range.withoutKeys())
                    .toList(), nextMarker);
        }
    }

    /**
     * @param low partition key of the range's first entity as far as it is readable, empty for the table's start
     * @param high so of the first entity behind it, empty for the table's end
     * @param node that leads the group
     */
    public record KeyRange(
            String account, String table, String partition, String low, String high, int group, @Nullable String node,
            String state, long entities, long bytes, double writesPerSecond, double readsPerSecond) {

        private static final String HIDDEN = "…";

        private KeyRange withoutKeys() {
            return new KeyRange(account, table, partition, low.isEmpty() ? "" : HIDDEN, high.isEmpty() ? "" : HIDDEN, group, node,
                    state, entities, bytes, writesPerSecond, readsPerSecond);
        }
    }

    public record Chunks(List<NodeChunks> nodes, @Omittable Placement placement) {}

    /**
     * A node that has not answered has no other fields. Counts of events are since the node started.
     *
     * @param notWritable why it takes no chunks, empty if it does
     */
    public record NodeChunks(
            String node, boolean answered, @Omittable String notWritable, @Omittable Long chunks, @Omittable Long contentBytes,
            @Omittable Integer files, @Omittable Long fileBytes, @Omittable Long freeBytes, @Omittable Long missingChunks,
            @Omittable Long comparedAtMillis, @Omittable Long damagedChunks, @Omittable Long damagedFound,
            @Omittable Long lostFound, @Omittable Long repairedChunks, @Omittable Long fetchedChunks,
            @Omittable Long verifiedBytes, @Omittable Long scrubbedAtMillis, @Omittable Long refusedForClock) {

        public static NodeChunks silent(String node) {
            return new NodeChunks(
                    node, false, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null);
        }
    }
}
