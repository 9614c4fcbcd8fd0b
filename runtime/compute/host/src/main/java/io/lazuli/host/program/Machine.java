package io.lazuli.host.program;

import java.io.FileNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What differs between operating systems.
 *
 * @param toolPath where the standard tools are, as in {@code PATH}
 * @param hasProc whether {@link ProcFiles} works
 */
record Machine(String toolPath, boolean hasProc) {

    static final Machine THIS = new Machine(
            "/usr/bin:/bin:" + System.getenv().getOrDefault("PATH", Launch.DEFAULT_PATH), Files.isReadable(ProcFiles.TCP));

    private static final Path ROOT = Path.of("/");
    /** For macOS, which has Perl but no {@code setsid} command. */
    private static final String PERL_SETSID = "POSIX::setsid() > 0 and exec @ARGV; die $!";

    /** A shell that leads a new session and process group. A child of the JVM leads no group, so its pid stays the same. */
    ProcessBuilder shell(String... arguments) throws FileNotFoundException {
        List<String> command = new ArrayList<>(Executables.search("setsid", ROOT, toolPath).map(List::of)
                .or(() -> Executables.search("perl", ROOT, toolPath).map(perl -> List.of(perl, "-MPOSIX", "-e", PERL_SETSID)))
                .orElseThrow(() -> new FileNotFoundException("this node has neither 'setsid' nor 'perl'; install one of them")));
        command.add("/bin/sh");
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", toolPath);
        return builder;
    }
}
