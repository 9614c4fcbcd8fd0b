package io.lazuli.storage.partition.range;

import io.lazuli.kernel.wire.WireMessage;

/** What became of a {@link RangeChange}, in the words of the range's kind. */
public interface RangeResult extends WireMessage {

    /** False if the change was refused. */
    boolean succeeded();
}
