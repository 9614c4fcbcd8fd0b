package io.lazuli.cli.exec;

import io.lazuli.api.shell.ShellFrame;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The terminal at this process's standard input. It is set by {@code stty}, which Linux and macOS have. */
final class LocalTerminal implements AutoCloseable {

    /** For a terminal that was never given a size. */
    private static final ShellFrame.Resize DEFAULT_SIZE = new ShellFrame.Resize(80, 24);
    private static final Pattern ROWS_AND_COLUMNS = Pattern.compile("([1-9]\\d{0,4}) ([1-9]\\d{0,4})");

    private final Console console;
    private final String savedModes;
    private boolean raw;
    private boolean closed;

    LocalTerminal(Console console) {
        this.console = console;
        this.savedModes = stty("-g");
    }

    ShellFrame.Resize size() {
        Matcher size = ROWS_AND_COLUMNS.matcher(stty("size"));
        return size.matches() ? new ShellFrame.Resize(Integer.parseInt(size.group(2)), Integer.parseInt(size.group(1)))
                : DEFAULT_SIZE;
    }

    /** Passes every key on as it is, until {@link #close} or the end of the JVM. It reports the size now and at each change. */
    void enterRawMode(Consumer<ShellFrame.Resize> sizes) {
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        onSignal("WINCH", () -> refresh(false, sizes));
        // The caller's shell has set its own modes while this process was stopped.
        onSignal("CONT", () -> refresh(true, sizes));
        refresh(true, sizes);
    }

    private synchronized void refresh(boolean modes, Consumer<ShellFrame.Resize> sizes) {
        if (closed) {
            return;
        }
        if (modes) {
            raw = true;
            stty("raw", "-echo", "-iexten");
        }
        sizes.accept(size());
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (raw) {
            raw = false;
            try {
                stty(savedModes);
            } catch (CliException e) {
                console.note("lazuli: " + e.getMessage() + "; 'reset' restores it");
            }
        }
    }

    private static String stty(String... arguments) {
        try {
            Process stty = new ProcessBuilder(Stream.concat(Stream.of("stty"), Stream.of(arguments)).toList())
                    .redirectInput(ProcessBuilder.Redirect.INHERIT).redirectErrorStream(true).start();
            String output = new String(stty.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (stty.onExit().join().exitValue() != 0) {
                throw new IOException(output);
            }
            return output;
        } catch (IOException e) {
            throw new CliException("cannot control the terminal: " + e.getMessage());
        }
    }

    /** The compiler warns of a direct use of the JDK's signals. */
    private void onSignal(String name, Runnable action) {
        try {
            Class<?> signals = Class.forName("sun.misc.Signal");
            Class<?> handlers = Class.forName("sun.misc.SignalHandler");
            MethodHandle run = MethodHandles.publicLookup().unreflect(Runnable.class.getMethod("run")).bindTo(action);
            signals.getMethod("handle", signals, handlers).invoke(null, signals.getConstructor(String.class).newInstance(name),
                    MethodHandleProxies.asInterfaceInstance(handlers, MethodHandles.dropArguments(run, 0, signals)));
        } catch (ReflectiveOperationException e) {
            console.note("lazuli: this Java does not pass on SIG" + name + ", so the command may miss changes of the terminal");
        }
    }
}
