package io.lazuli.cli.build;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.Empty;
import io.lazuli.api.build.BuildApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.local.Interruption;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Takes one build from its start to its result. If the command ends before, it stops the build, which nobody would deploy. */
public final class BuildClient {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final AdminClient admin;
    private final Console console;
    private Optional<BuildApi.OfBuild> unfinished = Optional.empty();

    public BuildClient(AdminClient admin, Console console) {
        this.admin = admin;
        this.console = console;
    }

    /**
     * Prints the log, and returns the build if it has succeeded.
     *
     * @param progress is told the bytes of the source that have been sent
     */
    public BuildApi.Build run(BuildApi.Start start, Path source, String digest, LongConsumer progress) {
        try {
            BuildApi.Build build = Interruption.guard(() -> follow(start, source, digest, progress), this::stop);
            unfinished = Optional.empty();
            if (!build.hasSucceeded()) {
                throw new CliException("build " + BuildText.outcome(build) + "\nNothing was deployed.");
            }
            console.print("Build " + BuildText.outcome(build) + ".");
            build.result().notes().forEach(console::note);
            return build;
        } finally {
            stop();
        }
    }

    /** For a drained node, which takes no new builds. */
    public void awaitBuildsOn(String node, long deadlineNanos) {
        for (Optional<BuildApi.Build> left = runningOn(node); left.isPresent(); left = runningOn(node)) {
            BuildApi.Build build = left.get();
            String name = "build " + build.number() + " of " + build.deployment();
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new CliException(node + " still runs " + name + ", which cannot move; wait for it, or end it with 'lazuli "
                        + "builds stop " + build.deployment() + " " + build.number() + " --project " + build.project() + "'");
            }
            console.progress("waiting for " + name);
            Processes.pause();
        }
    }

    /** A cloud of an earlier version has no builds. */
    private Optional<BuildApi.Build> runningOn(String node) {
        return Lookup.find(admin, BuildApi.LIST_ALL, Empty.INSTANCE).stream().flatMap(all -> all.builds().stream())
                .filter(build -> !build.hasEnded() && node.equals(build.node())).findFirst();
    }

    private BuildApi.Build follow(BuildApi.Start start, Path source, String digest, LongConsumer progress) {
        BuildApi.OfBuild which = new BuildApi.OfBuild(start.name(), admin.callPatiently(BuildApi.START, start).number());
        unfinished = Optional.of(which);
        console.print("Started build " + which.number() + " of " + which.name() + ". Ctrl-C stops it.");
        BuildApi.PutSource put = new BuildApi.PutSource(which.name(), which.number(), digest);
        patiently(() -> admin.upload(BuildApi.PUT_SOURCE, put, source, progress));
        console.clearProgress();
        return BuildLog.read(admin, which, true, part -> BuildLog.print(console, part));
    }

    private void stop() {
        unfinished.ifPresent(which -> {
            try {
                console.note("Build " + BuildText.outcome(admin.impatient(STOP_TIMEOUT).call(BuildApi.STOP, which))
                        + ". Nothing was deployed.");
            } catch (AdminException | CliException e) {
                console.note("lazuli: warning: build " + which.number() + " may go on, but is not deployed; 'lazuli builds stop "
                        + which.name() + " " + which.number() + "' stops it (" + e.getMessage() + ")");
            }
        });
    }
}
