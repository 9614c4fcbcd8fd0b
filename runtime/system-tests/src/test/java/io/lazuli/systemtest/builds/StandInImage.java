package io.lazuli.systemtest.builds;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Puts together an image that stands for an official one: BusyBox, scripts, and programs of this machine. */
final class StandInImage {

    private static final Pattern LIBRARY = Pattern.compile("(?<=\\s)/\\S+(?= \\()");

    private final TestTar files = new TestTar();
    private final Set<String> paths = new HashSet<>();

    /** Where this machine has a program of its {@code PATH}, without links. */
    static Path find(String program) throws IOException, InterruptedException {
        return Path.of(outputOf("sh", "-c", "command -v \"$0\"", program).strip()).toRealPath();
    }

    /** @param path absolute, as with all other methods */
    StandInImage script(String path, String text) {
        return file(path, 0755, ("#!/bin/sh\n" + text + "\n").getBytes(UTF_8));
    }

    StandInImage link(String path, String target) {
        if (paths.add(path)) {
            files.symlink(path.substring(1), target);
        }
        return this;
    }

    /** A file or a folder of this machine. Links in a folder stay links. */
    StandInImage copy(Path source, String path) throws IOException {
        Path top = source.toRealPath();
        try (Stream<Path> all = Files.walk(top)) {
            for (Path one : all.toList()) {
                String inImage = Path.of(path).resolve(top.relativize(one)).toString();
                if (Files.isSymbolicLink(one)) {
                    link(inImage, Files.readSymbolicLink(one).toString());
                } else if (Files.isRegularFile(one)) {
                    file(inImage, Files.isExecutable(one) ? 0755 : 0644, Files.readAllBytes(one));
                }
            }
        }
        return this;
    }

    /** The shared libraries that a program or a module of this machine needs, at their paths. */
    StandInImage librariesOf(Path program) throws IOException, InterruptedException {
        for (String library : LIBRARY.matcher(outputOf("ldd", program.toString())).results().map(MatchResult::group).toList()) {
            copy(Path.of(library), Path.of(library).normalize().toString());
        }
        return this;
    }

    /** Its user is root, as in the official images. */
    TestImage build() throws IOException, InterruptedException {
        link("/usr/bin/env", "/bin/busybox");
        String[] applets =
                outputOf("/bin/busybox", "--list").lines().filter(name -> !name.equals("busybox")).toArray(String[]::new);
        return TestImage.busybox(applets).layer(files).environment("PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/bin");
    }

    private StandInImage file(String path, int mode, byte[] content) {
        if (paths.add(path)) {
            files.file(path.substring(1), mode, content);
        }
        return this;
    }

    /** Runs a program of this machine, which must succeed. */
    static String outputOf(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " has failed: " + output);
        }
        return output;
    }
}
