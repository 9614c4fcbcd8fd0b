package io.lazuli.storage.partition.directory;

import io.lazuli.storage.partition.directory.TableDirectoryReply.RangeFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Collects the pages in which a directory describes the ranges of one table or container. */
public final class RangeDescriptions {

    private RangeDescriptions() {}

    /** @param page asks {@link TableDirectoryRequest.DescribeRanges} from a key on, and fails if that is refused */
    public static CompletionStage<List<RangeFacts>> all(Function<byte[], CompletionStage<TableDirectoryReply>> page) {
        return from(new byte[0], page, new ArrayList<>());
    }

    private static CompletionStage<List<RangeFacts>> from(
            byte[] key, Function<byte[], CompletionStage<TableDirectoryReply>> page, List<RangeFacts> found) {
        return page.apply(key).thenCompose(reply -> {
            TableDirectoryReply.Ranges ranges = (TableDirectoryReply.Ranges) reply;
            found.addAll(ranges.ranges());
            return ranges.next() == null ? CompletableFuture.completedStage(found) : from(ranges.next(), page, found);
        });
    }
}
