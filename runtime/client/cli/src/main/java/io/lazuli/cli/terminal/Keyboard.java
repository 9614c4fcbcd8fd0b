package io.lazuli.cli.terminal;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The person at the terminal. There is none if standard input or standard output is a pipe or a file. */
public final class Keyboard {

    private final java.io.Console terminal;

    private Keyboard(java.io.Console terminal) {
        this.terminal = terminal;
    }

    public static Optional<Keyboard> find() {
        return Optional.ofNullable(System.console()).filter(java.io.Console::isTerminal).map(Keyboard::new);
    }

    /** Anything but a yes is a no, and so is the end of the input. */
    public boolean confirms(String question) {
        String answer = terminal.readLine("%s [y/N] ", Console.plain(question));
        return answer != null && Set.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT));
    }

    /** One line. Empty at the end of the input. */
    public String read(String prompt) {
        String answer = terminal.readLine("%s", Console.plain(prompt));
        return answer == null ? "" : answer.strip();
    }

    /** One line that is not shown. Empty at the end of the input. */
    public String readHidden(String prompt) {
        char[] typed = terminal.readPassword("%s", prompt);
        return typed == null ? "" : new String(typed);
    }
}
