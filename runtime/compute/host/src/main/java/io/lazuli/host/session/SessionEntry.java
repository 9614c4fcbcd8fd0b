package io.lazuli.host.session;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** How one session gets to the place of a running program. For the session's thread; blocks. */
public interface SessionEntry extends AutoCloseable {

    /**
     * The words that run the command after them there, with the standard streams and descriptor 4. If they fork, they end with
     * {@code setsid}. They have nothing private.
     */
    List<String> prefix();

    /**
     * What makes a shell there start the command. That shell waits already.
     *
     * @throws IOException if the program has ended, since the prefix may then have led to another process with its pid
     */
    String script() throws IOException;

    /** Whether the command takes input, now that the shell has its script. */
    default boolean hasStarted() {
        return true;
    }

    /** The process of a command that has started, which leads a group. It may be empty if that has ended. */
    default Optional<ProcessHandle> command(ProcessHandle shell) throws IOException {
        return Optional.of(shell);
    }

    /** Why the command has not started, given the error output. */
    default String explain(String errors) throws IOException {
        return errors.strip().lines().findFirst().orElse("it was killed");
    }

    @Override
    void close() throws IOException;
}
