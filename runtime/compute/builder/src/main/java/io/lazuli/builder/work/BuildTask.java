package io.lazuli.builder.work;

import io.lazuli.packing.PackingException;
import java.io.IOException;

/** The steps of a build. They must store their result, because the workspace is removed afterwards. */
@FunctionalInterface
public interface BuildTask<R> {

    /** Its thread is interrupted when the build is stopped or exceeds a limit. */
    R run(Workspace workspace) throws IOException, PackingException, InterruptedException;
}
