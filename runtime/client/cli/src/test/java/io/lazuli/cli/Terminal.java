package io.lazuli.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.cli.terminal.Console;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;

/** Runs commands in this process, with an environment of their own. */
public record Terminal(Map<String, String> environment) {

    public record Output(int status, String out, String err) {}

    /** The words of the line are separated by blanks. */
    public Output run(String line) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), false, 80);
        int status = Main.run(console, environment, line.split(" "));
        return new Output(status, out.toString(UTF_8), err.toString(UTF_8));
    }
}
