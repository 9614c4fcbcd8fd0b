package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.PackageApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Patience;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Progress;
import io.lazuli.kernel.files.FileDigest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** Brings a package into a cloud, unless the cloud has the same bytes already. */
final class PackageSender {

    private static final int NOT_FOUND = 404;
    private static final long PROGRESS_STEP_BYTES = 512 << 10;

    private PackageSender() {}

    /** Returns the package's digest; empty if the cloud is of a version that takes packages only with a deployment. */
    static Optional<String> send(AdminClient admin, Console console, LocalPackage local) {
        try {
            return send(admin, console, local.file(), local.label());
        } catch (AdminException e) {
            // Only an earlier release finds no roles in these.
            if (e.getMessage().contains("the package is a WAR, which needs")
                    || (local.packed().ofFolder() && e.getMessage().contains("the package has no META-INF/lazuli/"))) {
                throw new CliException("the cloud's version of Lazuli takes neither folders nor WARs; upgrade it first");
            }
            throw e;
        }
    }

    static Optional<String> send(AdminClient admin, Console console, Path file, String label) {
        long bytes = file.toFile().length();
        console.progress("reading " + label);
        String digest = digestOf(file);
        PackageApi.OfPackage request = new PackageApi.OfPackage(digest);
        try {
            Patience.ifReachable(() -> admin.call(PackageApi.FIND, request));
            return Optional.of(digest);
        } catch (AdminException e) {
            if (e.status() != NOT_FOUND) {
                throw e;
            }
            if (!e.code().equals("PackageNotFound")) {
                return Optional.empty();
            }
        }
        PackageApi.Stored stored = admin.upload(PackageApi.STORE, request, file, progress(console, label, bytes));
        console.clearProgress();
        Objects.requireNonNullElse(stored.warnings(), List.<String>of())
                .forEach(warning -> console.note("lazuli: warning: " + warning));
        return Optional.of(digest);
    }

    static LongConsumer progress(Console console, String name, long totalBytes) {
        Progress bar = new Progress(console, name, totalBytes);
        AtomicLong shownStep = new AtomicLong();
        console.clearProgress();
        return sentBytes -> {
            long step = sentBytes / PROGRESS_STEP_BYTES;
            if (sentBytes == totalBytes) {
                console.clearProgress();
                console.progress("storing " + name);
            } else if (shownStep.getAndSet(step) != step) {
                bar.show(sentBytes);
            }
        };
    }

    private static String digestOf(Path file) {
        try {
            return FileDigest.of(file);
        } catch (IOException e) {
            throw new CliException(file + " does not exist or cannot be read");
        }
    }
}
