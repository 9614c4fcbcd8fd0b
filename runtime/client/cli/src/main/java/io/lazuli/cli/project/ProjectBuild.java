package io.lazuli.cli.project;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The builds of {@code dev}, one at a time: a {@link QuickBuild} where that surely gives what Maven would, and else Maven. */
final class ProjectBuild {

    private final MavenBuild maven;
    private final Console console;
    private Optional<QuickBuild> quick = Optional.empty();
    private List<String> quickErrors = List.of();
    /** Why the next build is Maven's, if that is worth telling. */
    private Optional<String> reason = Optional.empty();
    private boolean clean = true;
    /** These two are as they were when Maven last started, and null before. */
    private Sources sourcesOfMaven;
    private Map<Path, Sources.Fingerprint> settingsOfMaven;
    private Path jar;

    ProjectBuild(MavenBuild maven, Console console) {
        this.maven = maven;
        this.console = console;
    }

    /** Maven goes on in the background. */
    void start(Sources sources) {
        console.print("Building " + sources.project() + ".");
        if (quick.isPresent()) {
            try {
                NeedsMavenException.unless(settingsOfMaven.equals(maven.settings()), "its settings have changed");
                quickErrors = quick.get().update(sources);
                return;
            } catch (NeedsMavenException | IOException e) {
                leaveToMaven(e);
                // Maven could take the patched jar for its own, and it tells its call of the compiler only if it compiles.
                clean = true;
            }
        }
        boolean plain = isPlain(sources);
        reason.ifPresent(text -> console.print(Console.plain("Maven runs, because " + text + ".")));
        reason = Optional.empty();
        clean = clean || sources.needsCleanAfter(sourcesOfMaven);
        sourcesOfMaven = sources;
        settingsOfMaven = maven.settings();
        maven.start(clean, plain);
    }

    private boolean isPlain(Sources sources) {
        try {
            NeedsMavenException.unless(!sources.declareRoles(), "the whole folder is deployed");
            maven.checkPlain();
            return true;
        } catch (NeedsMavenException e) {
            leaveToMaven(e);
            return false;
        }
    }

    /** @throws CliException if the build has failed */
    Path awaitPackage() throws InterruptedException {
        if (quick.isEmpty()) {
            jar = maven.awaitPackage(console);
            clean = false;
        } else if (!quickErrors.isEmpty()) {
            quickErrors.stream().flatMap(String::lines).map(Console::plain).forEach(console::print);
            throw new CliException(MavenBuild.FAILED);
        }
        return jar;
    }

    /** Learns from a build of Maven. That takes a while, so it comes after the deploy. */
    void prepareNext() {
        if (quick.isEmpty() && maven.compilerArguments().isPresent()) {
            try {
                quick = Optional.of(new QuickBuild(sourcesOfMaven, JavacCall.parse(maven.compilerArguments().get()), jar));
            } catch (NeedsMavenException | IOException e) {
                leaveToMaven(e);
            }
        }
    }

    private void leaveToMaven(Exception cause) {
        quick = Optional.empty();
        reason = Optional.of(cause instanceof NeedsMavenException ? cause.getMessage() : "of " + cause);
    }
}
