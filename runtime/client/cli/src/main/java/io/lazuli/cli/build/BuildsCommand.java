package io.lazuli.cli.build;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.build.BuildApi;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.CliException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli builds}. */
@Command(name = "builds", description = "Lists the latest builds, shows the log of one, or stops it.",
        subcommands = {BuildsCommand.Logs.class, BuildsCommand.Stop.class})
public final class BuildsCommand extends ServiceCall {

    private static final String SUBJECT = "builds";

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "The deployment (default: all).")
    private String name;

    BuildsCommand() {
        super(SUBJECT);
    }

    @Override
    protected void run() {
        print(name == null ? admin().ask(BuildApi.LIST_ALL) : admin().ask(BuildApi.LIST, new BuildApi.OfName(name)), json,
                listed -> BuildText.list(listed.builds(), System.currentTimeMillis()));
    }

    abstract static class OneBuild extends ServiceCall {

        @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
        private String name;

        @Parameters(index = "1", arity = "0..1", paramLabel = "BUILD", description = "Its number (default: the latest).")
        private Integer number;

        OneBuild() {
            super(SUBJECT);
        }

        /** Fails at once if there is no cloud. */
        final BuildApi.OfBuild chosen() {
            List<BuildApi.Build> builds = admin().call(BuildApi.LIST, new BuildApi.OfName(name)).builds();
            if (builds.isEmpty()) {
                throw new CliException("'" + name + "' has no builds; 'lazuli builds' lists all");
            }
            return new BuildApi.OfBuild(name, number == null ? builds.getFirst().number() : number);
        }
    }

    @Command(name = "logs", description = "Prints the log of a build.")
    static final class Logs extends OneBuild {

        @Option(names = {"-f", "--follow"},
                description = "Go on until the build ends, and fail unless it succeeds. Ctrl-C leaves it running.")
        private boolean follow;

        @Override
        protected void run() {
            BuildApi.Build build = BuildLog.read(admin(), chosen(), follow,
                    json ? this::printJsonLine : part -> BuildLog.print(console(), part));
            if (follow && !build.hasSucceeded()) {
                throw new CliException("build " + BuildText.outcome(build));
            }
            console().note("Build " + BuildText.outcome(build) + ".");
        }
    }

    @Destroys
    @Command(name = "stop", description = "Stops a build. The deployment stays as it is.")
    static final class Stop extends OneBuild {

        @Override
        protected void run() {
            BuildApi.OfBuild which = chosen();
            print(patiently(() -> admin().ask(BuildApi.STOP, which)), json, build -> "Build " + BuildText.outcome(build) + ".");
        }
    }
}
