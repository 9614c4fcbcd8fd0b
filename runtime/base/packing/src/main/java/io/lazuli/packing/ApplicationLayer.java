package io.lazuli.packing;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipFile;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/**
 * Moves the files of a package into a layer of an image, where they belong to the given ids. Methods block.
 *
 * @param application a folder, or an executable jar
 */
public record ApplicationLayer(Packed application, int uid, int gid) {

    public static final String DIRECTORY = "/app";
    public static final String JAR = DIRECTORY + "/app.jar";

    private static final String WHITEOUT = "/.wh.";
    private static final String OPAQUE = DIRECTORY + WHITEOUT + ".wh..opq";
    private static final int MODE_PLAIN = 0644;
    private static final int MODE_EXECUTABLE = 0755;
    private static final int BUFFER_BYTES = 64 << 10;

    /** Writes a tar with gzip, which hides what lower layers have in {@link #DIRECTORY}. */
    public void write(Path file) throws IOException, PackingException {
        // Web servers make their ETags of this time, so it must change with each version.
        FileTime time = FileTime.from(Files.getLastModifiedTime(application.file()).to(TimeUnit.SECONDS), TimeUnit.SECONDS);
        try (ZipFile zip = new ZipFile(application.file().toFile()); TarArchiveOutputStream tar = open(file)) {
            add(tar, DIRECTORY, new Tree().top(), time);
            add(tar, OPAQUE, new Item.File(0, Item.Mode.PLAIN, 0, InputStream::nullInputStream), time);
            if (!application.ofFolder()) {
                add(tar, JAR, DiskFolder.itemAt(application.file()), time);
                return;
            }
            PackedZip.read(zip, application.file()).walk((path, item) -> {
                if (("/" + path).contains(WHITEOUT)) {
                    throw new PackingException("an image cannot have '" + path + "', because .wh. marks a deletion; rename it");
                }
                add(tar, DIRECTORY + "/" + path, item, time);
            });
        }
    }

    private static TarArchiveOutputStream open(Path file) throws IOException {
        GzipParameters fast = new GzipParameters();
        fast.setCompressionLevel(Deflater.BEST_SPEED);
        fast.setBufferSize(BUFFER_BYTES);
        OutputStream out =
                new GzipCompressorOutputStream(new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES), fast);
        TarArchiveOutputStream tar = new TarArchiveOutputStream(out, StandardCharsets.UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        return tar;
    }

    private void add(TarArchiveOutputStream tar, String path, Item item, FileTime time) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(path, switch (item) {
            case Item.Folder folder -> TarConstants.LF_DIR;
            case Item.File file -> TarConstants.LF_NORMAL;
            case Item.Link link -> TarConstants.LF_SYMLINK;
            case Item.Special special -> throw new IllegalArgumentException(path + " cannot be in a package");
        });
        entry.setIds(uid, gid);
        entry.setModTime(time);
        entry.setMode(item instanceof Item.File file && file.mode() != Item.Mode.EXECUTABLE ? MODE_PLAIN : MODE_EXECUTABLE);
        entry.setSize(item instanceof Item.File file ? file.bytes() : 0);
        entry.setLinkName(item instanceof Item.Link link ? link.target() : "");
        tar.putArchiveEntry(entry);
        if (item instanceof Item.File file) {
            try (InputStream in = file.content().open()) {
                in.transferTo(tar);
            }
        }
        tar.closeArchiveEntry();
    }

    /**
     * The package that goes with the layer.
     *
     * @param withFiles whether it keeps the files of the folder, for roles that run outside the image
     */
    public Packed pack(String serviceConf, boolean withFiles, Path scratch) throws IOException, PackingException {
        try (ZipFile zip = new ZipFile(application.file().toFile())) {
            Tree tree = withFiles ? PackedZip.read(zip, application.file()) : pages(zip, serviceConf);
            tree.add(RoleFinder.SERVICE_CONFS.stream().filter(tree::isFile).findFirst().orElse(RoleFinder.SERVICE_CONF),
                    Item.File.ofText(serviceConf));
            return new Packed(Packer.write(tree, List.of(), scratch).file(), true, true, application.found(), application.notes(),
                    application.leftOutEnv());
        }
    }

    private Tree pages(ZipFile zip, String serviceConf) throws IOException, PackingException {
        List<String> paths = PageKeys.keptPaths(serviceConf);
        if (application.ofFolder()) {
            return PageKeys.copy(paths, PackedZip.read(zip, application.file())::file);
        }
        return PageKeys.copy(paths, path -> Stream.of(PageKeys.SPRING_BOOT_FOLDER + "/" + path, path).map(zip::getEntry)
                .filter(entry -> entry != null && !entry.isDirectory()).findFirst()
                .map(entry -> new Item.File(entry.getSize(), Item.Mode.PLAIN, 0, () -> zip.getInputStream(entry))));
    }
}
