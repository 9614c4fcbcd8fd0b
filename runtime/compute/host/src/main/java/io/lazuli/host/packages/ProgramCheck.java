package io.lazuli.host.packages;

import io.lazuli.kernel.config.TextEncoding;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.InvalidPackageException.Code;
import io.lazuli.spec.conf.ProgramCommand;
import io.lazuli.spec.role.RoleManifest;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks the command of a role against the files of its package. */
final class ProgramCheck {

    private static final Set<String> SHELLS = Set.of("sh", "bash", "/bin/sh", "/bin/bash");
    private static final int MAX_FIRST_LINE_BYTES = 1_024;

    private ProgramCheck() {}

    /** Refuses what can start on no machine. */
    static void check(RoleManifest role, PackageArchive archive) throws IOException, InvalidPackageException {
        List<String> command = role.options().command();
        String program = command.getFirst();
        if (ProgramCommand.runsOwnJar(command)) {
            ExecutableJar.check(archive);
        }
        if (firstLine(program, archive).isEmpty() && !program.startsWith("/") && !program.contains("$(")) {
            if (program.contains(" ")) {
                throw refused(role, program, "which is no file of the package; write each argument as a string of its own");
            }
            if (program.contains("/")) {
                throw refused(role, program, "which is no file of the package");
            }
        }
        if (program.contains("/") && firstLine(program, archive).isPresent() && !archive.isExecutable(entryOf(program))) {
            throw refused(role, program, "which is not executable; run 'chmod +x' on it, or name its interpreter before it");
        }
        boolean byShell = SHELLS.contains(program) && command.size() > 1;
        String script = byShell ? command.get(1) : program;
        String line = firstLine(script, archive).orElse("");
        Optional<Charset> wide = head(script, archive).flatMap(TextEncoding::wide);
        if (wide.isPresent()) {
            throw refused(role, script, "which is in " + wide.get() + "; save it as UTF-8");
        }
        if (line.startsWith("\uFEFF")) {
            throw refused(role, script, "which begins with a byte order mark; save it as UTF-8 without one");
        }
        if ((byShell || line.startsWith("#!")) && line.endsWith("\r")) {
            throw refused(role, script, "which has Windows line ends (CRLF); save it with LF");
        }
    }

    private static Optional<String> firstLine(String path, PackageArchive archive) throws IOException {
        return head(path, archive).map(bytes -> new String(bytes, StandardCharsets.UTF_8).split("\n", 2)[0]);
    }

    private static Optional<byte[]> head(String path, PackageArchive archive) throws IOException {
        return archive.head(entryOf(path), MAX_FIRST_LINE_BYTES);
    }

    private static String entryOf(String path) {
        return path.startsWith("./") ? path.substring(2) : path;
    }

    private static InvalidPackageException refused(RoleManifest role, String file, String why) {
        return new InvalidPackageException(Code.INVALID_SERVICE_CONF, "role '" + role.name() + "' runs '" + file + "', " + why);
    }
}
