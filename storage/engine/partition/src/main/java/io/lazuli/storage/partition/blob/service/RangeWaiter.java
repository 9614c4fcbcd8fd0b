package io.lazuli.storage.partition.blob.service;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.range.RangeReply;
import io.lazuli.storage.partition.range.RangeRequest;
import java.util.concurrent.CompletionStage;

/** Brings a {@link RangeRequest.AwaitChange} to the actor of a range. */
public interface RangeWaiter {

    CompletionStage<RangeReply> await(PartitionId range, byte[] high, long latestTicks);
}
