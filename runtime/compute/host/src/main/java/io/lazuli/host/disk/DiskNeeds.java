package io.lazuli.host.disk;

import io.lazuli.host.FilledDisk;
import io.lazuli.host.unsaved.WriteWatch;
import io.lazuli.kernel.DataDisk;
import io.lazuli.kernel.NodeWarnings;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * What a node agent needs to look after the working directories of roles, and their disk.
 *
 * @param reserveBytes with less free room the disk counts as full
 * @param bar asks the cloud to run the copy nowhere, and completes with whether that is so. It may be called again.
 */
public record DiskNeeds(
        DataDisk disk, long reserveBytes, NodeWarnings warnings, Function<FilledDisk, CompletionStage<Boolean>> bar,
        WriteWatch writes) {

    /** Nobody hears what programs write. */
    public DiskNeeds(
            DataDisk disk, long reserveBytes, NodeWarnings warnings, Function<FilledDisk, CompletionStage<Boolean>> bar) {
        this(disk, reserveBytes, warnings, bar, WriteWatch.NONE);
    }

    /** For an agent that shall not look after its disk. */
    public static DiskNeeds unlimited() {
        return new DiskNeeds(() -> Long.MAX_VALUE, 0, new NodeWarnings(), filled -> CompletableFuture.completedStage(false));
    }
}
