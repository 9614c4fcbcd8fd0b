package io.lazuli.builder.docker;

import io.lazuli.host.ids.IdSpace;
import io.lazuli.kernel.ids.SystemTool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The node's buildah. Methods block. */
public record Buildah(Path program, int minorVersion) {

    private static final int MIN_MINOR_VERSION = 28;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern VERSION = Pattern.compile("version 1\\.([0-9]{1,4})");

    /** Why the node cannot build Dockerfiles, apart from what running images needs. */
    public static Optional<String> problem() {
        try {
            find();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    static Buildah find() throws IOException {
        String program = SystemTool.require("buildah", "buildah");
        Matcher version = VERSION.matcher(SystemTool.run(List.of(program, "--version"), TIMEOUT));
        int minor = version.find() ? Integer.parseInt(version.group(1)) : 0;
        if (minor < MIN_MINOR_VERSION) {
            throw new IOException(program + " has another version than Dockerfiles need; install buildah 1." + MIN_MINOR_VERSION
                    + " or a later 1.x");
        }
        if (!IdSpace.get().hasSubordinateIds()) {
            throw new IOException("Dockerfiles need subordinate ids: " + IdSpace.get().problem());
        }
        return new Buildah(Path.of(program).toRealPath(), minor);
    }
}
