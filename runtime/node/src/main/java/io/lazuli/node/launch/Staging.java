package io.lazuli.node.launch;

import io.lazuli.fleet.upgrade.NodeProcess;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.kernel.files.VersionDirectory;
import io.lazuli.packing.DistributionArchive;
import io.lazuli.packing.PackingException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipException;

/** Unpacks a version into the {@link VersionDirectory}, and checks that it can run on this node. */
record Staging(VersionDirectory versions) {

    /** An empty file in each unpacked version. It is written once. */
    static final String MARKER = "staged";

    /** The archive, its contents twice, and the archives for fast starts. */
    private static final int ROOM_PER_ARCHIVE_BYTE = 5;
    private static final long STORE_RESERVE_BYTES = 1L << 30;
    private static final Duration VERSION_TIMEOUT = Duration.ofMinutes(2);
    private static final Pattern VERSION = Pattern.compile("^version: (.+)$", Pattern.MULTILINE);
    private static final Pattern LEVELS = Pattern.compile("^format levels: (\\d{1,5}) to (\\d{1,5})$", Pattern.MULTILINE);

    /** See {@link NodeProcess#stage}. */
    String stage(String sha256, long sizeBytes, NodeProcess.ArchiveSource source, int formatLevel) throws IOException {
        DurableFiles.createPrivateDirectory(versions.root());
        Distribution staged = new Distribution(versions.home(sha256));
        if (Files.notExists(staged.home())) {
            unpack(sha256, sizeBytes, source);
        }
        String platform = staged.platform().orElse(ownPlatform());
        if (!platform.equals(ownPlatform())) {
            throw new IOException("the archive is for " + platform + ", and this machine is " + ownPlatform());
        }
        String told = staged.run(List.of("--version"), Map.of("LAZULI_CACHE", "/dev/null"), VERSION_TIMEOUT);
        Matcher version = VERSION.matcher(told);
        Matcher levels = LEVELS.matcher(told);
        if (!version.find() || !levels.find()) {
            throw new IOException("the archive's 'lazuli --version' names no format levels, so it is too old");
        }
        boolean tooOld = Integer.parseInt(levels.group(2)) < formatLevel;
        if (tooOld || Integer.parseInt(levels.group(1)) > formatLevel) {
            throw new IOException("the archive understands the levels " + levels.group(1) + " to " + levels.group(2)
                    + ", and the cloud is at format level " + formatLevel + "; take "
                    + (tooOld ? "a newer version" : "a version in between first"));
        }
        return version.group(1);
    }

    private void unpack(String sha256, long sizeBytes, NodeProcess.ArchiveSource source) throws IOException {
        Path scratch = Files.createDirectory(versions.scratch());
        try {
            long neededBytes = ROOM_PER_ARCHIVE_BYTE * sizeBytes + STORE_RESERVE_BYTES;
            long freeBytes = scratch.toFile().getUsableSpace();
            if (freeBytes < neededBytes) {
                throw new IOException("it needs " + (neededBytes >> 20) + " MiB in " + versions.root() + ", and "
                        + (freeBytes >> 20) + " MiB are free");
            }
            Path archive = scratch.resolve("archive");
            source.copyTo(archive);
            if (!FileDigest.of(archive).equals(sha256)) {
                throw new IOException("the stored archive does not have the checksum " + sha256);
            }
            Path home = scratch.resolve("home");
            DistributionArchive.unpack(archive, scratch.resolve("spool"), home);
            // The launcher then keeps the archives for fast starts in this directory, so they are deleted with it.
            DurableFiles.replace(home.resolve(MARKER), "");
            DurableFiles.moveInto(home, versions.home(sha256));
        } catch (PackingException | ZipException | EOFException e) {
            throw new IOException("the archive is damaged or no version of Lazuli: " + e.getMessage(), e);
        } finally {
            DurableFiles.deleteTree(scratch);
        }
    }

    /** In the words of {@code uname}. */
    private static String ownPlatform() {
        return System.getProperty("os.name").toLowerCase(Locale.ROOT) + "-"
                + System.getProperty("os.arch").replace("amd64", "x86_64");
    }
}
