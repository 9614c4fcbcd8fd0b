package io.lazuli.sync;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How a folder stands.
 *
 * @param address of the {@link Remote} to which it is bound
 * @param running whether a process syncs it now
 * @param files that are recorded as synced, and their {@code bytes}
 * @param pending names that wait for their turn
 * @param problems the first {@link #MAX_PROBLEMS} of {@code problemCount}
 * @param lastInSync when it last came to have nothing left to do
 * @param unreachable why the cloud did not answer, if it has not answered since
 */
public record SyncStatus(String address, boolean running, long files, long bytes, long pending, long problemCount,
        List<Problem> problems, Optional<Question> question, Optional<Instant> lastInSync, Optional<String> unreachable) {

    public static final int MAX_PROBLEMS = 1000;

    /** A name that is not synced, and why. */
    public record Problem(String path, String reason) {}
}
