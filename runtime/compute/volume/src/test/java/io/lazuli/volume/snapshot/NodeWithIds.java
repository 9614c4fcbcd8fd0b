package io.lazuli.volume.snapshot;

import io.lazuli.host.ids.IdSpace;
import io.lazuli.kernel.ids.SystemTool;
import io.lazuli.testsupport.JvmOfUser;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs a part of a test in a JVM of another user, which has its own {@code /etc/subuid}. @param ranges such as 100000:65536 */
public record NodeWithIds(int uid, List<String> ranges) {

    public static final NodeWithIds FIRST = new NodeWithIds(65_534, List.of("200000:65536"));
    public static final NodeWithIds SECOND = new NodeWithIds(65_534, List.of("3000000000:500", "200100:65536"));
    public static final NodeWithIds WITHOUT_RANGE = new NodeWithIds(65_534, List.of());
    public static final NodeWithIds ROOT = new NodeWithIds(0, List.of());

    /** @param method a static one, which takes the directory */
    public void run(Path directory, Class<?> test, String method) throws IOException, InterruptedException {
        new JvmOfUser(uid, ranges).run(directory, test, method);
    }

    /** Runs a script as root of the {@link IdSpace}, where an image's id N is N + 1. */
    public static String shell(Path directory, String script) throws IOException {
        return SystemTool.run(command(directory, script), Duration.ofMinutes(1));
    }

    static List<String> command(Path directory, String script) throws IOException {
        List<String> command = new ArrayList<>(IdSpace.get().enter());
        command.addAll(List.of("/bin/sh", "-ec", "cd \"$0\"; " + script, directory.toString()));
        return command;
    }
}
