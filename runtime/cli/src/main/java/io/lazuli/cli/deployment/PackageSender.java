package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.fabric.PackageApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Progress;
import io.lazuli.kernel.files.FileDigest;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** Brings a package into a cloud, unless the cloud has the same bytes already. */
final class PackageSender {

    private static final int NOT_FOUND = 404;
    /** No cloud takes more, so a larger file is not even read. */
    private static final long MAX_PACKAGE_BYTES = 1L << 30;
    private static final long PROGRESS_STEP_BYTES = 512 << 10;

    private PackageSender() {}

    /** Returns the package's digest; empty if the cloud is of a version that takes packages only with a deployment. */
    static Optional<String> send(AdminClient admin, Console console, Path file) {
        long bytes = file.toFile().length();
        if (bytes > MAX_PACKAGE_BYTES) {
            throw new CliException(file + " has " + bytes + " bytes; a package can have " + ByteCount.of(MAX_PACKAGE_BYTES));
        }
        console.progress("reading " + file.getFileName());
        String digest = digestOf(file);
        PackageApi.OfPackage request = new PackageApi.OfPackage(digest);
        try {
            lookUp(admin, request);
            return Optional.of(digest);
        } catch (AdminException e) {
            if (e.status() != NOT_FOUND) {
                throw e;
            }
            if (!e.code().equals("PackageNotFound")) {
                return Optional.empty();
            }
        }
        admin.upload(PackageApi.STORE, request, file, progress(console, file.getFileName().toString(), bytes));
        console.clearProgress();
        return Optional.of(digest);
    }

    /** Waits for a cloud that is getting over the loss of a node, but not for one that is not there. */
    private static void lookUp(AdminClient admin, PackageApi.OfPackage request) {
        try {
            admin.call(PackageApi.FIND, request);
        } catch (AdminException e) {
            if (e.status() != HttpURLConnection.HTTP_UNAVAILABLE) {
                throw e;
            }
            patiently(() -> admin.call(PackageApi.FIND, request));
        }
    }

    private static LongConsumer progress(Console console, String name, long totalBytes) {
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
