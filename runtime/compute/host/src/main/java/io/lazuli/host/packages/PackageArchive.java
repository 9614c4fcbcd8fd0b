package io.lazuli.host.packages;

import io.lazuli.kernel.config.TextEncoding;
import io.lazuli.packing.JavaArchive;
import io.lazuli.packing.PackedZip;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.PackingLimits;
import io.lazuli.packing.ProcfileRules;
import io.lazuli.packing.Tree;
import io.lazuli.packing.ZipModes;
import io.lazuli.packing.input.ListingPool;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.InvalidPackageException.Code;
import io.lazuli.spec.conf.PackageLimits;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * A package as an archive: bounded in bytes, entries and unpacked bytes (counted while unpacking, whatever the archive's
 * directory says), and without entries that lead out of a directory they are unpacked into.
 */
final class PackageArchive implements AutoCloseable {

    private static final Pattern LIBRARY = Pattern.compile("lib/[^/]+\\.jar");
    private static final int BUFFER_BYTES = 64 << 10;

    private final ZipFile zip;
    private final Path file;
    private final ListingPool.Account account;
    private final long maxUnpackedBytes;
    private Optional<Tree> folder = Optional.empty();

    private PackageArchive(ZipFile zip, Path file, long bytes, ListingPool.Account account) {
        this.account = account;
        this.zip = zip;
        this.file = file;
        this.maxUnpackedBytes = PackingLimits.maxUnpackedBytes(bytes);
    }

    /** The same thread must close it. Its lists count for the thread's account, or else for the cloud's owners. */
    static PackageArchive open(Path file) throws IOException, InvalidPackageException {
        long bytes = Files.size(file);
        if (bytes > PackageLimits.MAX_PACKAGE_BYTES) {
            throw new InvalidPackageException(Code.TOO_LARGE, "the package has " + bytes + " bytes, more than "
                    + (PackageLimits.MAX_PACKAGE_BYTES >> 20) + " MiB");
        }
        long directoryBytes = CentralDirectory.sizeBytes(file);
        CentralDirectory.check(directoryBytes);
        ListingPool.Account account = ListingPool.SHARED.open("");
        try {
            ListingPool.charge(directoryBytes);
            return new PackageArchive(new ZipFile(file.toFile()), file, bytes, account);
        } catch (IOException | RuntimeException e) {
            account.close();
            if (!(e instanceof ZipException)) {
                throw e;
            }
            throw new InvalidPackageException(Code.NOT_A_JAR, "the package is not a jar file: " + e.getMessage());
        }
    }

    /** Reads every entry once and checks all bounds. */
    void check() throws IOException, InvalidPackageException {
        if (zip.size() > PackageLimits.MAX_ENTRIES) {
            throw new InvalidPackageException(Code.TOO_LARGE, "the package has " + zip.size() + " entries, more than " + PackageLimits.MAX_ENTRIES);
        }
        byte[] buffer = new byte[BUFFER_BYTES];
        long total = 0;
        int libraries = 0;
        for (ZipEntry entry : entries(zip)) {
            checkName(entry.getName());
            libraries += LIBRARY.matcher(entry.getName()).matches() ? 1 : 0;
            try (InputStream in = zip.getInputStream(entry)) {
                for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                    total += n;
                    if (total > maxUnpackedBytes) {
                        throw new InvalidPackageException(Code.TOO_LARGE, "the package has more than "
                                + (maxUnpackedBytes >> 20) + " MiB unpacked");
                    }
                }
            } catch (ZipException e) {
                throw new InvalidPackageException(Code.NOT_A_JAR, "the package is damaged at '" + entry.getName() + "': " + e.getMessage());
            }
        }
        if (libraries > PackageLimits.MAX_LIBRARIES) {
            throw new InvalidPackageException(Code.TOO_LARGE, "the package has " + libraries + " libraries, more than " + PackageLimits.MAX_LIBRARIES);
        }
    }

    /** The checked items of a package that was made of a folder. From then on the other methods follow its links. */
    Optional<Tree> readFolder() throws IOException, PackingException {
        if (folder.isEmpty() && PackedZip.isPacked(zip)) {
            folder = Optional.of(PackedZip.read(zip, file));
        }
        return folder;
    }

    /** Only the package of a folder has files that are not. */
    boolean isExecutable(String name) {
        return folder.map(tree -> tree.isExecutable(name)).orElse(true);
    }

    Optional<String> mainClass() throws IOException {
        return JavaArchive.mainClass(zip);
    }

    boolean isWar() {
        return JavaArchive.isWar(zip);
    }

    /** The text of an entry, empty if there is none. */
    Optional<String> text(String name) throws IOException, InvalidPackageException {
        Optional<byte[]> bytes = head(name, PackageLimits.MAX_SERVICE_CONF_BYTES + 1);
        if (bytes.isPresent() && bytes.get().length > PackageLimits.MAX_SERVICE_CONF_BYTES) {
            throw new InvalidPackageException(Code.TOO_LARGE, name + " has more than " + PackageLimits.MAX_SERVICE_CONF_BYTES + " bytes");
        }
        return bytes.map(TextEncoding::decode);
    }

    /** The first bytes of a file, empty if there is none. */
    Optional<byte[]> head(String name, int maxBytes) throws IOException {
        ZipEntry entry = zip.getEntry(folder.flatMap(tree -> tree.resolve(name)).orElse(name));
        if (entry == null || entry.isDirectory()) {
            return Optional.empty();
        }
        try (InputStream in = zip.getInputStream(entry)) {
            return Optional.of(in.readNBytes(maxBytes));
        }
    }

    /** The first name of an entry that is wanted. */
    Optional<String> find(Predicate<String> wanted) {
        return zip.stream().map(ZipEntry::getName).filter(wanted).findFirst();
    }

    /** Unpacks the libraries of a package that was checked. A link of a folder is none. @param directory exists and is empty */
    List<Path> unpackLibraries(Path directory) throws IOException, InvalidPackageException {
        return unpackLibraries(zip, file, directory);
    }

    /** The same for the start of an instance, which must not wait in the {@link ListingPool} behind uploads. */
    static void unpackLibraries(Path file, Path directory) throws IOException, InvalidPackageException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            unpackLibraries(zip, file, directory);
        }
    }

    private static List<Path> unpackLibraries(ZipFile zip, Path file, Path directory)
            throws IOException, InvalidPackageException {
        List<Path> libraries = new ArrayList<>();
        Set<String> links = PackedZip.isPacked(zip) ? ZipModes.read(file).links() : Set.of();
        List<? extends ZipEntry> entries = zip.stream()
                .filter(entry -> LIBRARY.matcher(entry.getName()).matches() && !links.contains(entry.getName()))
                .sorted(Comparator.comparing(ZipEntry::getName)).toList();
        for (ZipEntry entry : entries) {
            checkName(entry.getName());
            Path library = directory.resolve(entry.getName().substring("lib/".length()));
            try (InputStream in = zip.getInputStream(entry); OutputStream out = Files.newOutputStream(library)) {
                in.transferTo(out);
            }
            libraries.add(library);
        }
        return libraries;
    }

    /** One at a time: a fat jar has hundreds of thousands. */
    static Iterable<ZipEntry> entries(ZipFile zip) {
        return () -> zip.stream().map(ZipEntry.class::cast).iterator();
    }

    static void checkName(String name) throws InvalidPackageException {
        boolean unsafe = name.startsWith("/") || name.contains("\\") || name.contains("\0") || name.matches("[A-Za-z]:.*")
                || List.of(name.split("/")).contains("..");
        if (unsafe) {
            throw new InvalidPackageException(Code.UNSAFE_ENTRY, "the package has an entry whose path leads out of it: '" + name + "'");
        }
    }

    ProcfileRules rules() {
        return PackedZip.rules(zip);
    }

    @Override
    public void close() throws IOException {
        folder = Optional.empty();
        try (account) {
            zip.close();
        }
    }
}
