package io.lazuli.cli.install;

import io.lazuli.cli.terminal.CliException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the tools of the operating system. */
final class Programs {

    /** Also searched, because {@code su} leaves out the directories of administrators. */
    static final String SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /** Enough to copy a JDK, or to delete the data of a large node. */
    private static final long TIMEOUT_MINUTES = 30;
    private static final int MAX_OUTPUT_BYTES = 8_192;

    private record Result(int status, String output) {}

    private Programs() {}

    static Optional<Path> find(String name) {
        return Stream.of((System.getenv().getOrDefault("PATH", "") + ":" + SYSTEM_PATH).split(":", -1))
                .map(directory -> Path.of(directory, name)).filter(file -> file.isAbsolute() && Files.isExecutable(file))
                .findFirst();
    }

    static String require(String name) {
        return find(name).orElseThrow(() -> new CliException("this machine lacks the program " + name + "; install it"))
                .toString();
    }

    /** Returns the beginning of what it has printed. It fails unless the program succeeds. */
    static String run(String name, Object... arguments) throws IOException {
        Result result = execute(name, arguments);
        if (result.status() != 0) {
            throw new CliException(name + " has ended with " + result.status() + ": " + result.output());
        }
        return result.output();
    }

    static boolean succeeds(String name, Object... arguments) throws IOException {
        return execute(name, arguments).status() == 0;
    }

    private static Result execute(String name, Object... arguments) throws IOException {
        List<String> line = Stream.concat(Stream.of(require(name)), Stream.of(arguments).map(String::valueOf)).toList();
        Process process = new ProcessBuilder(line).directory(new File("/")).redirectErrorStream(true).start();
        CompletableFuture.delayedExecutor(TIMEOUT_MINUTES, TimeUnit.MINUTES).execute(process::destroyForcibly);
        process.getOutputStream().close();
        try (InputStream output = process.getInputStream()) {
            String text = new String(output.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8).strip();
            output.transferTo(OutputStream.nullOutputStream());
            return new Result(process.onExit().join().exitValue(), text);
        }
    }
}
