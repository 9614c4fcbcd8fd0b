package io.lazuli.host.unsaved;

import io.lazuli.host.code.CodeSpec;
import io.lazuli.spec.instance.InstanceSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Hears from a node agent which programs run, and where they can write. Any thread. */
public interface WriteWatch {

    WriteWatch NONE = (code, home) -> () -> { };

    /** One run of a program. */
    interface Run extends AutoCloseable {

        /** After its processes have ended, and before its directories are given up. It blocks only before a take-over. */
        @Override
        void close();
    }

    /** Before the program starts. Blocks. @param home of its sandbox, or the upper layer of its image */
    Run watch(CodeSpec code, Optional<Path> home);

    /** Takes all instances that the node shall run. It does not block. */
    default void assign(List<InstanceSpec> instances) {}
}
