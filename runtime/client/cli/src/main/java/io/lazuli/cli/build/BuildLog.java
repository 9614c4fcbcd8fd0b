package io.lazuli.cli.build;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.build.BuildApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.Console;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads the log of a build. Each request names its offset, so any node can go on where another has stopped. */
final class BuildLog {

    private static final int WAIT_MILLIS = 5_000;
    private static final Pattern TERMINAL_CODE = Pattern.compile("\\e\\[[0-?]*[ -/]*[@-~]|[\\p{Cc}&&[^\n\t]]");

    private BuildLog() {}

    /** Returns the last state. @param follow whether it waits for the build's end */
    static BuildApi.Build read(AdminClient admin, BuildApi.OfBuild which, boolean follow, Consumer<BuildApi.Build> parts) {
        long offset = 0;
        while (true) {
            BuildApi.Read request = new BuildApi.Read(which.name(), which.number(), offset, follow ? WAIT_MILLIS : 0);
            BuildApi.Build build = patiently(() -> admin.call(BuildApi.READ, request));
            parts.accept(build);
            if (!build.log().more() && (build.hasEnded() || !follow)) {
                return build;
            }
            offset = build.log().nextOffset();
        }
    }

    static void print(Console console, BuildApi.Build part) {
        if (part.log().skipped()) {
            console.note("(A part of the log is no longer kept.)");
        }
        if (!part.log().text().isEmpty()) {
            console.printRaw(TERMINAL_CODE.matcher(part.log().text().replaceAll("\r\n?", "\n")).replaceAll(""));
        } else if (!part.hasEnded() && !part.reason().isEmpty()) {
            console.progress("build " + part.number() + " waits: " + part.reason());
        }
    }
}
