package io.lazuli.packing;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * The package of a folder: a zip file whose bytes depend only on names, contents, links and executable bits. It has an entry for
 * each folder, the order of {@link Tree#walk}, one time for all entries, and a comment that marks it.
 */
public final class PackedZip {

    /** Other rules for finding roles need another number, because a restore finds the roles of a package again. */
    private static final Map<ProcfileRules, String> MARKS =
            Map.of(ProcfileRules.PLAIN, "lazuli-folder-1", ProcfileRules.HEROKU, "lazuli-folder-2");
    /** For the first second of 1980 the JDK adds a field that depends on the time zone. */
    private static final LocalDateTime TIME = LocalDateTime.of(1980, 2, 1, 0, 0);
    /** A static site answers with ranges of these straight from the package. */
    private static final Pattern MEDIA = Pattern.compile("(?is).*\\.(mp4|m4[av]|webm|mov|mp3|og[agv])");
    private static final int MODE_PLAIN = 0644;
    private static final int MODE_EXECUTABLE = 0755;
    private static final int BUFFER_BYTES = 64 << 10;

    private final ZipOutputStream out;
    private final FileChannel channel;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final List<Integer> modes = new ArrayList<>();
    private long unpackedBytes;

    private PackedZip(FileChannel channel) {
        this.channel = channel;
        this.out = new ZipOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES));
    }

    /** Whether its modes count. In any other package all files are executable. */
    public static boolean isPacked(ZipFile zip) {
        return MARKS.containsValue(commentOf(zip));
    }

    /** They are plain for a package that was not made of a folder. */
    public static ProcfileRules rules(ZipFile zip) {
        return commentOf(zip).equals(MARKS.get(ProcfileRules.HEROKU)) ? ProcfileRules.HEROKU : ProcfileRules.PLAIN;
    }

    private static String commentOf(ZipFile zip) {
        try {
            return Objects.toString(zip.getComment(), "");
        } catch (IllegalArgumentException commentIsNoUtf8) {
            return "";
        }
    }

    /** Checks it again, because anybody can send a file with the mark. @param zip that file, open while the tree is used */
    public static Tree read(ZipFile zip, Path file) throws IOException, PackingException {
        Tree tree = new ZipReader(zip).read(file);
        TreeCheck.check(tree);
        Iterator<String> names = zip.stream().map(ZipEntry::getName).iterator();
        tree.walk((path, item) -> requireUnchanged(names.hasNext() && names.next().equals(entryName(path, item))));
        requireUnchanged(!names.hasNext());
        return tree;
    }

    private static void requireUnchanged(boolean unchanged) throws PackingException {
        if (!unchanged) {
            throw new PackingException("the package has been changed since it was packed; deploy the folder itself");
        }
    }

    static void write(Tree tree, Path file) throws IOException, PackingException {
        write(tree, file, ProcfileRules.PLAIN);
    }

    /** @param file exists already */
    public static void write(Tree tree, Path file, ProcfileRules rules) throws IOException, PackingException {
        PackedZip zip = new PackedZip(FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING));
        try (ZipOutputStream out = zip.out) {
            out.setLevel(Deflater.BEST_SPEED);
            out.setComment(MARKS.get(rules));
            tree.walk(zip::add);
        }
        checkSize(Files.size(file));
        PackingLimits.checkUnpacked(zip.unpackedBytes, Files.size(file));
        zip.writeModes(file);
    }

    private static String entryName(String path, Item item) {
        return item instanceof Item.Folder ? path + "/" : path;
    }

    private void add(String path, Item item) throws IOException, PackingException {
        ZipEntry entry = new ZipEntry(entryName(path, item));
        entry.setTimeLocal(TIME);
        if (item instanceof Item.File file && MEDIA.matcher(path).matches()) {
            leaveUncompressed(entry, file);
        }
        out.putNextEntry(entry);
        modes.add(switch (item) {
            case Item.Folder folder -> ZipDirectory.TYPE_FOLDER | MODE_EXECUTABLE;
            case Item.File file -> ZipDirectory.TYPE_FILE | (copy(file) ? MODE_EXECUTABLE : MODE_PLAIN);
            case Item.Link link -> {
                out.write(link.target().getBytes(StandardCharsets.UTF_8));
                yield ZipDirectory.TYPE_LINK | MODE_EXECUTABLE;
            }
            case Item.Special special -> throw new IllegalArgumentException(path + " cannot be packed");
        });
        out.closeEntry();
    }

    private static void leaveUncompressed(ZipEntry entry, Item.File file) throws IOException, PackingException {
        checkSize(file.bytes());
        try (CheckedInputStream in = new CheckedInputStream(file.content().open(), new CRC32())) {
            entry.setMethod(ZipEntry.STORED);
            entry.setSize(in.transferTo(OutputStream.nullOutputStream()));
            entry.setCrc(in.getChecksum().getValue());
        }
    }

    /** Tells whether the file is executable. Full buffers keep the compressed bytes the same for every source. */
    private boolean copy(Item.File file) throws IOException, PackingException {
        try (InputStream in = file.content().open()) {
            int read = in.readNBytes(buffer, 0, buffer.length);
            String head = new String(buffer, 0, Math.min(read, Integer.BYTES), StandardCharsets.ISO_8859_1);
            for (; read > 0; read = in.readNBytes(buffer, 0, buffer.length)) {
                out.write(buffer, 0, read);
                unpackedBytes += read;
                checkSize(channel.position());
            }
            return file.mode() == Item.Mode.EXECUTABLE
                    || (file.mode() == Item.Mode.UNKNOWN && (head.startsWith("#!") || head.equals("\177ELF")));
        }
    }

    static void checkSize(long bytes) throws PackingException {
        if (bytes > PackingLimits.MAX_PACKAGE_BYTES) {
            throw PackingException.tooLarge("the package has more than " + (PackingLimits.MAX_PACKAGE_BYTES >> 20) + " MiB");
        }
    }

    /** {@link ZipOutputStream} cannot be given modes. */
    private void writeModes(Path file) throws IOException {
        try (ZipDirectory directory = new ZipDirectory(file); RandomAccessFile zip = new RandomAccessFile(file.toFile(), "rw")) {
            for (int mode : modes) {
                long position = directory.next().position();
                zip.seek(position + ZipDirectory.HOST_OFFSET);
                zip.write(ZipDirectory.HOST_UNIX);
                zip.seek(position + ZipDirectory.MODE_OFFSET);
                zip.write(new byte[] {(byte) mode, (byte) (mode >> Byte.SIZE)});
            }
        }
    }
}
