package io.lazuli.fabric.job;

import io.lazuli.fabric.api.JobService.RunCause;
import io.lazuli.packing.ShellLine;
import io.lazuli.spec.conf.ProgramCommand;
import io.lazuli.spec.role.IdentityOptions;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.ImageProcess;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.SignInRule;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs of any program with the package, settings and sandbox of a role whose own code never ends. The program is stored as
 * the role's command and the other words as arguments, which nodes pass on as they are. The stored role keeps its kind.
 *
 * <p>For an image of any kind the words replace the command, and the entrypoint stays unless the run is interactive. On a
 * volume that an instance uses, the node also skips one that is known to start services.
 */
final class OneOffs {

    /** What the shell or {@code env} would take for something else, and what a node would expand. */
    private static final Pattern NO_PROGRAM = Pattern.compile("^\\s*$|^-|[=\\p{Cc}]|\\$\\(");
    private static final Pattern READS_ARGUMENTS = Pattern.compile("\\$\\{?[@*1-9]");
    private static final JobOptions SIDE_BY_SIDE = new JobOptions("", JobOptions.DEFAULT.timeZone(), 0, true, 0);

    private OneOffs() {}

    /** The other roles take arguments for their own code. */
    static boolean takesCommand(RoleSpec role) {
        return role.kind() != RoleKind.JOB && role.kind() != RoleKind.WORKER;
    }

    static Optional<String> objection(String deployment, RoleSpec role, List<String> words) {
        String run = "'lazuli run " + deployment + "/" + role.name() + " -- ";
        boolean image = role.options().hasOwnImage();
        if (image && words.isEmpty() && role.kind() != RoleKind.JOB && !role.ownVolumes().isEmpty()) {
            return Optional.of("the image of role '" + role.name() + "' would run twice on one volume; " + run
                    + "COMMAND' runs another command of it");
        }
        List<String> command = role.options().command();
        if (!image && !takesCommand(role) && !words.isEmpty() && ShellLine.followsHeroku(command)
                && command.stream().noneMatch(READS_ARGUMENTS.asPredicate())) {
            return Optional.of("the Procfile's line '" + role.name() + "' would run and ignore these words; 'lazuli run -i "
                    + deployment + "/" + role.name() + " -- COMMAND' runs another command, and \"$@\" in the line takes them");
        }
        if (!takesCommand(role) || (image && !words.isEmpty())) {
            return Optional.empty();
        }
        if (words.isEmpty()) {
            return Optional.of("role '" + role.name() + "' has kind = " + role.kind().name().toLowerCase(Locale.ROOT)
                    + ", which never ends; " + run + "COMMAND' runs a program with its package and settings");
        }
        return objectionToCommand(run, words);
    }

    /** @param run how the command line that is suggested begins */
    static Optional<String> objectionToCommand(String run, List<String> words) {
        return words.isEmpty() || NO_PROGRAM.matcher(words.getFirst()).find()
                ? Optional.of("a command begins with the name of a program; for variables and pipes write " + run + "sh -c TEXT'")
                : Optional.empty();
    }

    static RoleSpec running(RoleSpec role, String program) {
        RoleOptions options = new RoleOptions(
                List.of(program), "", role.options().startTimeoutMillis(), 0, List.of(), false, 0, 0, SIDE_BY_SIDE)
                .withDatabases(role.options().databases()).withVolumes(role.options().volumes())
                .with("identity", new IdentityOptions(role.options().identity().managed(), SignInRule.OFF));
        return new RoleSpec(role.name(), role.kind(), "", Isolation.PROCESS, role.memoryMib(), role.stopTimeoutMillis(),
                role.settings(), 0, options, role.secrets());
    }

    static RoleSpec ofImage(RoleSpec role, List<String> words) {
        ImageOptions image = role.options().image();
        // A job or worker of a built application takes arguments, as it does without an image.
        List<String> kept =
                words.isEmpty() || (image.holdsApplication() && !takesCommand(role)) ? role.options().command() : List.of();
        RoleSpec run = role.kind() == RoleKind.JOB || words.isEmpty() ? role.withNetwork(NetworkOptions.NONE) : running(role, "");
        // Whoever looks into a role that does not start must not wait for its dependencies.
        return run.withOptions(run.options()
                .withImage(role.kind() == RoleKind.JOB ? image : image.withDependencies(List.of(), List.of()))
                .withCommand(Stream.concat(kept.stream(), words.stream().map(OneOffs::escaped)).toList()));
    }

    /** The words are the whole command, also of an image. A job's retries, timeout and dependencies do not apply. */
    static RoleSpec interactive(RoleSpec role, List<String> words) {
        RoleSpec run = running(role, words.getFirst());
        return !role.options().hasImage() ? run : run.withOptions(run.options()
                .withImage(withoutEntrypoint(role.options().image()).withDependencies(List.of(), List.of()))
                .withCommand(words.stream().map(OneOffs::escaped).toList()));
    }

    /** The entrypoint of a built application stays, because it only sets the variables of its profile. */
    static ImageOptions withoutEntrypoint(ImageOptions image) {
        ImageProcess own = image.process();
        return image.startsWithProfile() ? image
                : image.withProcess(new ImageProcess(true, List.of(), own.workingDirectory(), own.user(), own.stopSignal()));
    }

    static String escaped(String word) {
        return ProgramCommand.REFERENCE.matcher(word).replaceAll(found -> Matcher.quoteReplacement("$" + found.group()));
    }

    /** With the program among the arguments. */
    static RunCause asAsked(JobRun run) {
        RunCause cause = run.cause();
        return !(run.isInteractive() || takesCommand(run.role())) || run.role().options().hasImage() ? cause : new RunCause(
                cause.trigger(), cause.requestId(),
                Stream.concat(run.role().options().command().stream(), cause.arguments().stream()).toList(), cause.version(),
                cause.dueMillis(), cause.missed());
    }
}
