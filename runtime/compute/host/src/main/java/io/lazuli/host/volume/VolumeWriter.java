package io.lazuli.host.volume;

import java.io.IOException;
import java.util.Set;

/** The processes that can write to a volume. Any thread may call it, also before they have started and after their end. */
public interface VolumeWriter {

    /** Until it is closed, no process runs, none is in the middle of a write, and none starts. */
    interface Pause extends AutoCloseable {

        /** False if a process may have run since the pause began, as after its timeout. */
        boolean hasHeld();

        @Override
        void close();
    }

    /** Blocks. @throws IOException if they do not all stop in time; they run on then */
    Pause pause() throws IOException;

    /** As the node sees them. It is exact during a pause. At other times it must be cheap. Blocks. */
    Set<Long> pids() throws IOException;
}
