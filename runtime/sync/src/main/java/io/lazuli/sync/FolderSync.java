package io.lazuli.sync;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps one folder and one {@link Remote} the same. A run blocks its thread, which also gets the events. It returns the status at
 * its end, with the question if one has stopped it. It throws an {@link IOException} if the folder as a whole cannot be used, as
 * when another process syncs it, and a {@link RemoteException} if the cloud refuses the container as a whole.
 */
public final class FolderSync {

    public FolderSync(SyncOptions options, Remote remote, Consumer<SyncEvent> events) {}

    /** Runs until nothing is left to do. It gives up on a cloud that stays unreachable. */
    public SyncStatus once() throws IOException, RemoteException {
        throw new IOException("not built yet");
    }

    /** Runs until {@link #stop} or a question. After an answer it may be called again. */
    public SyncStatus watch() throws IOException, RemoteException {
        throw new IOException("not built yet");
    }

    /** Tells by events what {@link #once} would do, and changes neither side. */
    public SyncStatus dryRun() throws IOException, RemoteException {
        throw new IOException("not built yet");
    }

    /** Makes the run return soon. Any thread may call it. */
    public void stop() {}

    /** Empty if the folder has no state. It needs no cloud, and works beside a run. */
    public static Optional<SyncStatus> status(Path folder) throws IOException {
        throw new IOException("not built yet");
    }

    /** Answers the folder's question for the next run. It throws if there is none that takes this answer. */
    public static void answer(Path folder, Question.Answer answer) throws IOException {
        throw new IOException("not built yet");
    }
}
