package io.lazuli.systemtest.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Gets the packages of the tests in JavaScript. */
public final class NodePackages {

    private NodePackages() {}

    /** Returns the folder as an absolute path. Two classes may ask for one folder at the same time. */
    public static synchronized Path installed(Path folder, String onePackage) throws IOException, InterruptedException {
        if (!Files.isDirectory(folder.resolve("node_modules").resolve(onePackage))) {
            assertEquals(0, run(folder, "npm", "install", "--no-audit", "--no-fund", "--no-package-lock"), "npm has failed");
        }
        return folder.toAbsolutePath();
    }

    private static int run(Path folder, String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).directory(folder.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try {
            assertTrue(process.waitFor(2 * Await.PATIENCE.toSeconds(), TimeUnit.SECONDS), command[0] + " has not ended");
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }
}
