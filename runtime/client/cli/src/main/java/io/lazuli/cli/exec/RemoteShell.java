package io.lazuli.cli.exec;

import io.lazuli.api.shell.ShellApi;
import io.lazuli.api.shell.ShellApi.Invocation;
import io.lazuli.api.shell.ShellFrame;
import io.lazuli.api.shell.ShellFrame.Exit;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.GlobalOptions;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Keyboard;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Connects the standard streams of this process to a command in the cloud. */
public final class RemoteShell {

    /** That of a program which SIGPIPE has ended. */
    private static final int BROKEN_PIPE_EXIT_CODE = 141;
    private static final int FILE_TYPE_MASK = 0170000;
    private static final Set<Integer> PIPE_AND_SOCKET_TYPES = Set.of(0010000, 0140000);

    private final ShellConnection connection;
    private final Optional<LocalTerminal> terminal;
    private final Console console;
    // The PrintStreams of System would hide why a write fails.
    private final OutputStream out = new FileOutputStream(FileDescriptor.out);
    private final OutputStream err = new FileOutputStream(FileDescriptor.err);

    private RemoteShell(ShellConnection connection, Optional<LocalTerminal> terminal, Console console) {
        this.connection = connection;
        this.terminal = terminal;
        this.console = console;
    }

    /** Returns the exit code. The command gets a terminal if standard input and standard output are one. */
    public static int run(GlobalOptions options, List<String> command, Function<Invocation, ShellConnection> open)
            throws InterruptedException {
        Console console = options.console();
        Optional<LocalTerminal> terminal = Keyboard.find().map(present -> new LocalTerminal(console));
        String term = Optional.ofNullable(options.environment().get("TERM")).filter(ShellApi.TERM.asMatchPredicate())
                .orElse("dumb");
        Invocation invocation = terminal.map(LocalTerminal::size)
                .map(size -> new Invocation(command, term, size.columns(), size.rows()))
                .orElseGet(() -> new Invocation(command, null, null, null));
        invocation.problem().ifPresent(problem -> {
            throw new CliException(problem);
        });
        Exit exit;
        try (ShellConnection connection = open.apply(invocation)) {
            exit = new RemoteShell(connection, terminal, console).receiveUntilExit();
        } catch (AdminException e) {
            throw !e.isUnknownRoute() ? e
                    : new CliException("the cloud's version of Lazuli has no interactive commands; upgrade it first");
        } finally {
            terminal.ifPresent(LocalTerminal::close);
        }
        if (!exit.problem().isEmpty()) {
            console.note("lazuli: " + exit.problem());
        }
        return exit.code();
    }

    private Exit receiveUntilExit() throws InterruptedException {
        while (true) {
            switch (connection.receive()) {
                case ShellFrame.Waiting(String reason) -> console.progress(reason);
                case ShellFrame.Started() -> onStarted();
                case ShellFrame.Output(boolean error, byte[] bytes) -> {
                    try {
                        (error ? err : out).write(bytes);
                    } catch (IOException e) {
                        return isPipe(Path.of(error ? "/dev/stderr" : "/dev/stdout")) ? new Exit(BROKEN_PIPE_EXIT_CODE, "")
                                : Exit.failed("cannot write the command's output: " + e.getMessage());
                    }
                    connection.send(new ShellFrame.Ack());
                }
                case Exit exit -> {
                    return exit;
                }
                default -> { }
            }
        }
    }

    /** Until now Ctrl-C has ended this process, and no input was taken. */
    private void onStarted() {
        console.clearProgress();
        terminal.ifPresent(present -> present.enterRawMode(connection::send));
        Thread.ofPlatform().daemon().name("shell-input").start(this::sendInput);
    }

    private void sendInput() {
        byte[] buffer = new byte[ShellFrame.MAX_DATA_BYTES];
        try {
            for (int length = System.in.read(buffer); length > 0; length = System.in.read(buffer)) {
                connection.sendInput(Arrays.copyOf(buffer, length));
            }
            if (terminal.isPresent()) {
                connection.cut("the terminal was closed");
            } else {
                connection.sendInput(new byte[0]);
            }
        } catch (IOException | InterruptedException e) {
            // The command must not take a part of its input for the whole.
            connection.cut("cannot read standard input: " + e.getMessage());
        }
    }

    private static boolean isPipe(Path stream) {
        try {
            return PIPE_AND_SOCKET_TYPES.contains((int) Files.getAttribute(stream, "unix:mode") & FILE_TYPE_MASK);
        } catch (IOException unknown) {
            return false;
        }
    }
}
