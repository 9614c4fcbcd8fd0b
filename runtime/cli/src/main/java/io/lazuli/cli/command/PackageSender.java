package io.lazuli.cli.command;

import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.kernel.files.FileDigest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Brings a package into a cloud, unless the cloud has the same bytes already. */
final class PackageSender {

    private static final int NOT_FOUND = 404;

    private PackageSender() {}

    /** Returns the package's digest; empty if the cloud is of a version that takes packages only with a deployment. */
    static Optional<String> send(AdminClient admin, Console console, Path file) {
        String digest = digestOf(file);
        String path = "/packages/" + digest;
        try {
            admin.get(path);
            return Optional.of(digest);
        } catch (AdminException e) {
            if (e.status() != NOT_FOUND) {
                throw e;
            }
            if (!e.code().equals("PackageNotFound")) {
                return Optional.empty();
            }
        }
        console.progress("storing " + file.getFileName());
        admin.putFile(path, file, "application/java-archive");
        return Optional.of(digest);
    }

    private static String digestOf(Path file) {
        try {
            return FileDigest.of(file);
        } catch (IOException e) {
            throw new CliException(file + " does not exist or cannot be read");
        }
    }
}
