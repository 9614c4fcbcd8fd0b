package io.lazuli.cli.doctor;

import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DiskProbe;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes a {@link Bundle} into a file that only its owner may read. The file appears whole or not at all. */
@Command(name = "support-bundle",
        description = "Collects logs, configuration without secrets, metrics and thread dumps of all nodes in one archive.")
public final class SupportBundleCommand extends ExaminingCommand {

    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);
    private static final int MAX_LOG_MIB = 1_024;

    @Spec
    private CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "FILE",
            description = "The zip archive to make, or a directory for it (default: lazuli-support-TIME.zip).")
    private Path file = Path.of("");

    @Option(names = "--log-mib", paramLabel = "N", description = "At most so many MiB of each node's newest logs (default: 20).")
    private int logMib = 20;

    @Override
    public Integer call() {
        if (logMib < 0 || logMib > MAX_LOG_MIB) {
            throw new ParameterException(spec.commandLine(), "--log-mib must be from 0 to " + MAX_LOG_MIB);
        }
        Path named = file.toAbsolutePath().normalize();
        Path archive = Files.isDirectory(named) ? named.resolve("lazuli-support-" + STAMP.format(Instant.now()) + ".zip") : named;
        if (!Files.isDirectory(archive.getParent())) {
            throw new CliException("there is no directory " + archive.getParent());
        }
        try {
            if (Files.exists(archive, LinkOption.NOFOLLOW_LINKS)) {
                throw new FileAlreadyExistsException(archive.toString());
            }
            List<String> missing = write(archive, examination());
            missing.forEach(line -> console().note("Missing: " + line));
            console().print("Wrote " + archive + " (" + ByteCount.of(Files.size(archive)) + "). It names accounts, queues, blobs "
                    + "and machines; look into it before you pass it on.");
            return 0;
        } catch (FileAlreadyExistsException e) {
            throw new CliException(archive + " exists already; name another file");
        } catch (IOException e) {
            throw new CliException("cannot write " + archive + ": " + DiskProbe.reason(e));
        }
    }

    private List<String> write(Path archive, Examination examination) throws IOException {
        Path partial = Files.createTempFile(archive.getParent(), ".lazuli-support", ".part",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        partial.toFile().deleteOnExit();
        try {
            List<String> missing;
            try (OutputStream out = Files.newOutputStream(partial)) {
                missing = new Bundle(out, examination, (long) logMib << 20, console()::progress).write();
            }
            Files.move(partial, archive);
            return missing;
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
