package io.lazuli.systemtest.builds;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/** Puts together an image that stands for an official one: BusyBox and scripts. */
final class StandInImage {

    private final TestTar files = new TestTar();
    private final Set<String> paths = new HashSet<>();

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
