package io.lazuli.fabric.packages;

import static io.lazuli.fabric.packages.StorageCalls.retrying;

import io.lazuli.host.packages.RolePackage;
import io.lazuli.host.site.PackagePages;
import io.lazuli.host.site.PackageRoleFiles;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.kernel.files.UncheckedIo;
import io.lazuli.packing.ProcfileRules;
import io.lazuli.packing.input.ListingPool;
import io.lazuli.packing.input.StoredInput;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.RoleFeature;
import io.lazuli.spec.conf.RoleLevels;
import io.lazuli.spec.conf.RoleQuantities;
import io.lazuli.spec.packages.DeployedPackage;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.spec.packages.PackageSource.Stored;
import io.lazuli.spec.packages.PageContent;
import io.lazuli.spec.packages.PathKind;
import io.lazuli.spec.role.PageFile;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.store.RowStore;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * The cloud's packages as any node reaches them, whatever its duties. New ones become {@link PackageBlobs}, or
 * {@link PackageRows} below format level 5. A package stays in the form in which it was stored.
 *
 * <p>Uploads and downloads have threads of their own, so that a large upload delays neither the start of an instance nor a
 * look-up. Each upload has its own, so that a slow one delays no other. The management API's uploads, the builds and the
 * node's instances bound their number.
 */
public final class StoredPackages implements PackageSource, AutoCloseable {

    private static final int MAX_DOWNLOADS = 4;
    private static final int MAX_CACHED_DESCRIPTIONS = 32;
    private static final Duration LEVEL_POLL = Duration.ofMillis(100);

    private final PackageRows rows;
    private final PackageBlobs blobs;
    private final PackageInspections inspections;
    private final Path cache;
    private final Path scratch;
    private final IntSupplier formatLevel;
    private final Duration levelWait;
    private final ExecutorService uploads =
            Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().name("package-upload-", 1).factory());
    private final ExecutorService downloads = pool(MAX_DOWNLOADS, "package-download-");
    private final ExecutorService lookUps = Executors.newVirtualThreadPerTaskExecutor();
    /** Of packages in rows, which have to be downloaded for it. The oldest goes first. Guarded by itself. */
    private final LinkedHashMap<String, PackageDescription> descriptions = new LinkedHashMap<>();

    public StoredPackages(RowStore store, BlobService blobService, Path hostDirectory, IntSupplier formatLevel) {
        this(store, blobService, hostDirectory, formatLevel, Duration.ZERO);
    }

    /**
     * @param hostDirectory gets fetched packages in {@code packages/}, and {@link #scratch}
     * @param levelWait how long a package waits for the format level that it needs. A cloud that has just been started or
     *     upgraded is about to reach it.
     */
    public StoredPackages(
            RowStore store, BlobService blobService, Path hostDirectory, IntSupplier formatLevel, Duration levelWait) {
        this.levelWait = levelWait;
        this.rows = new PackageRows(store);
        this.blobs = new PackageBlobs(blobService);
        this.cache = hostDirectory.resolve("packages");
        this.scratch = hostDirectory.resolve("transfers");
        this.inspections = new PackageInspections(this, cache);
        this.formatLevel = formatLevel;
        UncheckedIo.run(() -> {
            DurableFiles.deleteTree(scratch);
            Files.createDirectories(scratch);
            Files.createDirectories(cache);
        });
    }

    private static ExecutorService pool(int threads, String name) {
        return Executors.newFixedThreadPool(threads, Thread.ofPlatform().daemon().name(name, 1).factory());
    }

    /** A directory for packages in transit, which is emptied at each start. */
    public Path scratch() {
        return scratch;
    }

    @Override
    public CompletionStage<String> store(Path jar) {
        return store(jar, "");
    }

    @Override
    public CompletionStage<String> store(Path jar, String tenant) {
        return retrying(uploads, () -> storeNow(jar, tenant));
    }

    /** As {@link #store(Path)} for a package of a backup, which is a {@link StoredInput}. Only the cloud's owners restore. */
    public CompletionStage<String> restore(Path jar) {
        return retrying(uploads, () -> asStored(() -> storeNow(jar, "")));
    }

    private String storeNow(Path jar, String tenant) throws IOException, InvalidPackageException {
        String digest = FileDigest.of(jar);
        if (!rows.keep(digest) && !(blobs.keep(digest) && blobs.isReadable(digest))) {
            write(digest, jar, check(jar, tenant));
        }
        return digest;
    }

    private interface Reading<T> {
        T run() throws IOException, InvalidPackageException;
    }

    private static <T> T asStored(Reading<T> reading) throws IOException, InvalidPackageException {
        StoredInput stored = StoredInput.open();
        try (stored) {
            return reading.run();
        }
    }

    private PackageDescription check(Path jar, String tenant) throws IOException, InvalidPackageException {
        ListingPool.Account account = ListingPool.SHARED.open(tenant);
        try (account) {
            RolePackage.read(jar, scratch);
            ImageMark.refuseIn(jar);
            return RolePackage.describe(jar);
        }
    }

    private void write(String digest, Path jar, PackageDescription description) throws IOException, InvalidPackageException {
        if (formatLevel.getAsInt() < FormatLevel.APPLICATIONS) {
            refuseNewKind(jar, description);
        }
        if (formatLevel.getAsInt() < FormatLevel.UNDERSTOOD.highest()) {
            for (RoleFeature feature : features(jar, description)) {
                require(feature.level(), feature.atUpload());
            }
        }
        if (formatLevel.getAsInt() >= FormatLevel.UPDATES) {
            blobs.write(digest, jar, description);
        } else if (Files.size(jar) <= PackageRows.MAX_PACKAGE_BYTES) {
            rows.write(digest, jar);
            remember(digest, description);
        } else {
            throw new InvalidPackageException(InvalidPackageException.Code.TOO_LARGE,
                    "not every node of the cloud is known to support packages of more than "
                            + (PackageRows.MAX_PACKAGE_BYTES >> 20) + " MiB; upgrade and start all nodes first");
        }
    }

    /** Those that an older node could not parse, with the oldest key first. */
    private static List<RoleFeature> features(Path jar, PackageDescription description)
            throws IOException, InvalidPackageException {
        List<RoleFeature> ofKeys = new ArrayList<>(RoleLevels.ofText(description.serviceConf()));
        if (RolePackage.rulesOf(jar) == ProcfileRules.HEROKU) {
            ofKeys.add(RoleFeature.BUILDS);
        }
        return Stream.concat(RoleLevels.ofValues(description.manifest().roles().stream().map(RoleManifest::spec).toList()),
                ofKeys.stream().sorted(Comparator.comparingInt(RoleFeature::level)))
                .filter(feature -> !feature.atUpload().isEmpty()).toList();
    }

    /** An older node would not read its roles, or would unpack it without its links and modes. */
    private void refuseNewKind(Path jar, PackageDescription description) throws IOException, InvalidPackageException {
        boolean served = description.manifest().roles().stream().map(role -> role.options().web())
                .anyMatch(web -> web.runsWar() || web.servesSite());
        Optional<String> kind = served || RolePackage.isFolder(jar) ? Optional.of("folders, WARs and static sites")
                : RoleQuantities.of(description.serviceConf()).newForm().map(form -> "'" + form + "'");
        if (kind.isPresent()) {
            require(FormatLevel.APPLICATIONS, kind.get());
        }
    }

    private void require(int level, String feature) throws InterruptedIOException, InvalidPackageException {
        if (!reachesSoon(level)) {
            throw new InvalidPackageException(InvalidPackageException.Code.OUT_OF_RANGE, "not every node of the cloud is known"
                    + " to support " + feature + " (format level " + level + "); finish the upgrade first");
        }
    }

    private boolean reachesSoon(int level) throws InterruptedIOException {
        try {
            for (long polls = levelWait.dividedBy(LEVEL_POLL); polls > 0 && formatLevel.getAsInt() < level; polls--) {
                Thread.sleep(LEVEL_POLL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node stops");
        }
        return formatLevel.getAsInt() >= level;
    }

    @Override
    public CompletionStage<Boolean> keep(String digest) {
        return retrying(lookUps, () -> FileDigest.isDigest(digest) && keepNow(digest));
    }

    private boolean keepNow(String digest) throws IOException {
        return rows.keep(digest) || blobs.keep(digest);
    }

    @Override
    public CompletionStage<Path> fetch(String digest) {
        return download(digest, file -> Files.move(file, cache.resolve(digest + ".jar"), StandardCopyOption.ATOMIC_MOVE));
    }

    /** Blocks. @throws java.nio.file.NoSuchFileException if the package is not stored */
    public long lengthBytes(String digest) throws IOException {
        Optional<Long> inRows = rows.lengthBytes(digest);
        return inRows.isPresent() ? inRows.get() : blobs.lengthBytes(digest);
    }

    /** From 1 to {@code maxBytes} bytes at an offset within the package. Blocks and fails as {@link #lengthBytes}. */
    public byte[] read(String digest, long offset, int maxBytes) throws IOException {
        Optional<byte[]> inRows = rows.read(digest, offset, maxBytes);
        return inRows.isPresent() ? inRows.get() : blobs.read(digest, offset, maxBytes);
    }

    @Override
    public CompletionStage<PageContent> page(PageFile file) {
        String digest = file.packageDigest();
        return retrying(lookUps, () -> RolePackage.page(new StoredZip(this, digest, lengthBytes(digest)), file));
    }

    @Override
    public CompletionStage<Set<String>> roleFiles(String digest) {
        return retrying(lookUps, () -> PackageRoleFiles.of(new StoredZip(this, digest, lengthBytes(digest))));
    }

    @Override
    public CompletionStage<PathKind> kindAt(String digest, String path) {
        return retrying(lookUps, () -> PackagePages.kindAt(new StoredZip(this, digest, lengthBytes(digest)), path));
    }

    @Override
    public CompletionStage<List<String>> storedTypeWarnings(DeployedPackage before, DeployedPackage after) {
        return inspections.storedTypeWarnings(before, after);
    }

    @Override
    public CompletionStage<List<String>> unusedFileWarnings(DeployedPackage deployed) {
        return inspections.unusedFileWarnings(deployed);
    }

    private interface FileUse<T> {
        T apply(Path file) throws IOException, InvalidPackageException;
    }

    private <T> CompletionStage<T> download(String digest, FileUse<T> use) {
        return retrying(downloads, () -> {
            Path file = Files.createTempFile(scratch, "download-", ".jar");
            try {
                Optional<Instant> stored;
                try (OutputStream out = Files.newOutputStream(file)) {
                    stored = rows.read(digest, out) ? Optional.empty() : Optional.of(blobs.read(digest, out));
                }
                // The files of a folder get this time, which is the same on all nodes.
                if (stored.isPresent()) {
                    Files.setLastModifiedTime(file, FileTime.from(stored.get()));
                }
                return use.apply(file);
            } finally {
                Files.deleteIfExists(file);
            }
        });
    }

    @Override
    public CompletionStage<PackageManifest> manifest(String digest, Map<String, Map<String, String>> keys) {
        return retrying(lookUps, () -> rows.has(digest)).thenCompose(inRows -> inRows ? describeRows(digest)
                        : retrying(lookUps, () -> blobs.describe(digest)))
                .thenCompose(description -> retrying(lookUps, () -> asStored(() -> description.manifest(keys))));
    }

    private CompletionStage<PackageDescription> describeRows(String digest) {
        PackageDescription known;
        synchronized (descriptions) {
            known = descriptions.get(digest);
        }
        return known != null ? CompletableFuture.completedStage(known) : download(digest, file -> {
            PackageDescription description = asStored(() -> RolePackage.describe(file));
            remember(digest, description);
            return description;
        });
    }

    private void remember(String digest, PackageDescription description) {
        synchronized (descriptions) {
            descriptions.put(digest, description);
            if (descriptions.size() > MAX_CACHED_DESCRIPTIONS) {
                descriptions.pollFirstEntry();
            }
        }
    }

    /** Nothing below format level 5: an older node deploys a stored package without changing its ETag. */
    @Override
    public CompletionStage<List<Stored>> list() {
        return retrying(lookUps, () -> formatLevel.getAsInt() < FormatLevel.UPDATES
                ? List.of() : Stream.concat(rows.list().stream(), blobs.list().stream()).toList());
    }

    @Override
    public CompletionStage<Void> delete(Stored listed) {
        return retrying(lookUps, () -> {
            if (PackageRows.hasListed(listed)) {
                rows.delete(listed);
            } else {
                blobs.delete(listed);
            }
            return null;
        });
    }

    @Override
    public void close() {
        List.of(uploads, downloads, lookUps).forEach(ExecutorService::shutdownNow);
        inspections.close();
    }
}
