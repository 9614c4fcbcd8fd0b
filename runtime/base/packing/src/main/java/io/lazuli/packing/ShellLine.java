package io.lazuli.packing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The {@code command} of a role that a shell runs. */
public final class ShellLine {

    private static final List<String> SHELL = List.of("sh", "-c");
    /** SIGTERM goes to the whole process group. With a trap the shell waits for its program, and starts no further one. */
    static final String AWAIT_PROGRAM = "trap exit TERM; ";
    /** The word after a line with Heroku's rules, where a shell expects its own name. */
    static final String HEROKU_NAME = "heroku-line";

    private ShellLine() {}

    /** The line, if the command is that of a Procfile or a package.json. */
    public static Optional<String> of(List<String> command) {
        if (followsHeroku(command)) {
            return of(command.subList(0, command.size() - 1));
        }
        return command.size() == SHELL.size() + 1 && command.subList(0, SHELL.size()).equals(SHELL)
                && command.getLast().startsWith(AWAIT_PROGRAM)
                ? Optional.of(command.getLast().substring(AWAIT_PROGRAM.length())) : Optional.empty();
    }

    /** Whether the command is that of a Procfile with {@link ProcfileRules#HEROKU}. */
    public static boolean followsHeroku(List<String> command) {
        return command.size() == SHELL.size() + 2 && command.getLast().equals(HEROKU_NAME);
    }

    /** As a key of a service.conf. */
    static String key(String line) {
        return key(line, ProcfileRules.PLAIN);
    }

    static String key(String line, ProcfileRules rules) {
        List<String> words = new ArrayList<>(SHELL);
        words.add(AWAIT_PROGRAM + ConfText.literalWord(line));
        if (rules == ProcfileRules.HEROKU) {
            words.add(HEROKU_NAME);
        }
        return "command = " + ConfText.list(words);
    }
}
