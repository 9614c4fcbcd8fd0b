package io.lazuli.packing;

import com.typesafe.config.ConfigUtil;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@code command} of a role that a shell runs. */
public final class ShellLine {

    private static final List<String> SHELL = List.of("sh", "-c");
    /** SIGTERM goes to the whole process group. With a trap the shell waits for its program, and starts no further one. */
    private static final String AWAIT_PROGRAM = "trap exit TERM; ";
    /** In a command this would name a setting, unless it has a second dollar sign. */
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\([A-Za-z0-9._-]+\\)");

    private ShellLine() {}

    /** The line, if the command is that of a Procfile or a package.json. */
    public static Optional<String> of(List<String> command) {
        return command.size() == SHELL.size() + 1 && command.subList(0, SHELL.size()).equals(SHELL)
                && command.getLast().startsWith(AWAIT_PROGRAM)
                ? Optional.of(command.getLast().substring(AWAIT_PROGRAM.length())) : Optional.empty();
    }

    /** As a key of a service.conf. */
    static String key(String line) {
        return Stream.concat(SHELL.stream(), Stream.of(AWAIT_PROGRAM + SUBSTITUTION.matcher(line).replaceAll("\\$$0")))
                .map(ConfigUtil::quoteString).collect(Collectors.joining(", ", "command = [", "]"));
    }
}
