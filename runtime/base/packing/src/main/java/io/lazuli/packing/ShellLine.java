package io.lazuli.packing;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@code command} of a role that a shell runs. */
public final class ShellLine {

    private static final List<String> SHELL = List.of("sh", "-c");
    /** SIGTERM goes to the whole process group. With a trap the shell waits for its program, and starts no further one. */
    private static final String AWAIT_PROGRAM = "trap exit TERM; ";

    private ShellLine() {}

    /** The line, if the command is that of a Procfile or a package.json. */
    public static Optional<String> of(List<String> command) {
        return command.size() == SHELL.size() + 1 && command.subList(0, SHELL.size()).equals(SHELL)
                && command.getLast().startsWith(AWAIT_PROGRAM)
                ? Optional.of(command.getLast().substring(AWAIT_PROGRAM.length())) : Optional.empty();
    }

    /** As a key of a service.conf. */
    static String key(String line) {
        return "command = "
                + ConfText.list(Stream.concat(SHELL.stream(), Stream.of(AWAIT_PROGRAM + ConfText.literalWord(line))).toList());
    }
}
