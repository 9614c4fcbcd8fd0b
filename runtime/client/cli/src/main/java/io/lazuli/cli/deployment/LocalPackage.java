package io.lazuli.cli.deployment;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.packing.Packed;
import io.lazuli.packing.Packer;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.ProcfileRules;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** The package of what a command names: a file, a sample or a folder. @param source as it is on the disk */
record LocalPackage(Path source, Packed packed, boolean isSample) implements Closeable {

    /** Tells what it has found, unless the source is a package already. */
    static LocalPackage open(String named, ProcfileRules rules, Console console) {
        return open(named, rules, console, true);
    }

    /** @param withHints whether it also tells of options that the command could have */
    static LocalPackage open(String named, ProcfileRules rules, Console console, boolean withHints) {
        Optional<Path> sample = sample(named, console);
        Path source = sample.orElse(Path.of(named));
        return packing(named, () -> {
            if (Files.isDirectory(source)) {
                console.progress("packing " + named);
            }
            Packed packed = Packer.pack(source, scratch(), rules);
            if (packed.made()) {
                packed.file().toFile().deleteOnExit();
                (withHints ? packed.sentences() : packed.sentencesWithoutHints()).forEach(console::note);
            }
            if (withHints && packed.leftOutEnv()) {
                console.note("--env-file FILE gives the roles the variables of such a file as settings.");
            }
            return new LocalPackage(source, packed, sample.isPresent());
        });
    }

    static Path scratch() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    interface Packing<R> {
        R run() throws IOException, PackingException;
    }

    /** Explains the failures of work on the source that is so named. */
    static <R> R packing(String named, Packing<R> work) {
        try {
            return work.run();
        } catch (PackingException e) {
            throw new CliException(named + ": " + e.getMessage());
        } catch (AccessDeniedException e) {
            throw new CliException("no permission for " + e.getFile()
                    + (Files.isDirectory(Path.of(named)) ? "; change that, or name it in .lazuliignore" : ""));
        } catch (NoSuchFileException e) {
            throw new CliException(e.getFile() + " has gone while " + named + " was packed; try again");
        } catch (IOException e) {
            throw new CliException("cannot pack " + named + ": " + e.getMessage());
        }
    }

    /** Whether it names a file or folder, and no sample. */
    static boolean isOwnPath(String named) {
        Path path = Path.of(named);
        return Files.isRegularFile(path) || (!named.isEmpty() && Files.isDirectory(path)
                && !SampleFiles.hasSetup(named) && SampleFiles.find(named).isEmpty());
    }

    /** A file goes before a sample of its name, and a sample before a folder. */
    private static Optional<Path> sample(String named, Console console) {
        Path path = Path.of(named);
        if (Files.isRegularFile(path)) {
            return Optional.empty();
        }
        boolean folder = !named.isEmpty() && Files.isDirectory(path);
        if (folder && SampleFiles.hasSetup(named)) {
            throw new CliException("'" + named + "' is both a folder and a sample; write ./" + named
                    + " for the folder, or go to another directory for the sample");
        }
        Optional<Path> sample = SampleFiles.find(named);
        if (sample.isPresent() && folder) {
            console.note("'" + named + "' is the sample; write ./" + named + " for the folder.");
        } else if (sample.isEmpty() && !folder) {
            throw SourceMistakes.missing(named);
        }
        return sample;
    }

    Path file() {
        return packed.file();
    }

    /** For messages. */
    String label() {
        return label(source);
    }

    private static String label(Path source) {
        return Objects.toString(source.toAbsolutePath().normalize().getFileName(), "/");
    }

    /** Of a deployment. That of a file is without what looks like a version. */
    static ImageApplication.DefaultName defaultName(Path source) {
        if (Files.isDirectory(source)) {
            return new ImageApplication.DefaultName(ProjectName.ofDeployment(label(source)), false);
        }
        String own = label(source).replaceFirst("(?i)\\.(jar|zip|war|tgz|tar|tar\\.gz)$", "").toLowerCase(Locale.ROOT);
        String name = ProjectName.ofDeployment(own.replaceFirst("-[0-9][0-9a-z.-]*$", ""));
        return new ImageApplication.DefaultName(name, !name.equals(own));
    }

    @Override
    public void close() {
        try {
            packed.close();
        } catch (IOException e) {
            throw new CliException("cannot remove " + packed.file() + ": " + e.getMessage());
        }
    }
}
