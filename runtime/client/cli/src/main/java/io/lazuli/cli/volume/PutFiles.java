package io.lazuli.cli.volume;

import io.lazuli.api.volume.VolumeApi;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.packing.TarStream;
import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.GZIPInputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli volume put}. */
@Destroys
@Command(name = "put", description = {"Lays a file, or what a directory or a tar has, over the content of a volume.",
    "Its instance must be stopped. A snapshot keeps the present content."})
final class PutFiles extends OneVolume {

    private static final Path STANDARD_INPUT = Path.of("-");

    @Parameters(index = "1", paramLabel = "SOURCE", description = "A file, a directory, or - for a tar on standard input.")
    private Path source;

    @Parameters(index = "2", arity = "0..1", paramLabel = "PATH", description = "The directory in the volume; the default is "
            + "its top. For a file it is the new name, unless it is a directory or ends with a slash.")
    private String path = "";

    @Option(names = "--tar", description = "SOURCE is a tar to unpack. It may be compressed with gzip.")
    private boolean tar;

    @Option(names = "--replace", description = "Drop all that the volume has, also outside PATH.")
    private boolean replace;

    private final AtomicBoolean opened = new AtomicBoolean();
    /** Null until it is opened, and for a tar. */
    private volatile TarStream files;

    @Override
    protected void run() {
        tar |= source.equals(STANDARD_INPUT);
        if (!source.equals(STANDARD_INPUT) && !(Files.isReadable(source) && (tar || isRepeatable()))) {
            throw new CliException(source + " is no file or directory that can be read");
        }
        VolumeApi.Summary volume = find();
        String requestId = UUID.randomUUID().toString();
        VolumeApi.Detail prepared = client().callPatiently(VolumeApi.PREPARE_PUT, upload(volume, requestId, path));
        if (prepared.order() != null) {
            new OrderWatch(this, volume, prepared.order().requestId()).placeAndAwait(() -> prepared);
        }
        int nameStart = namesFile(volume) ? path.lastIndexOf('/') + 1 : path.length();
        Optional<String> fileName = Optional.of(VolumeApi.decodeName(path.substring(nameStart))).filter(text -> !text.isEmpty());
        OrderWatch.Outcome done = new OrderWatch(this, volume, requestId).placeAndAwait(() -> client().upload(
                VolumeApi.PUT, upload(volume, requestId, path.substring(0, nameStart)), () -> open(fileName),
                sentBytes -> console().progress("Sent " + ByteCount.of(sentBytes))).value());
        if (files != null && files.hasLeftOutAttributes()) {
            warn(List.of("extended attributes are left out; to keep them, put a tar that 'tar --xattrs -c' has made"));
        }
        report(done, "Put " + source + " into " + done.volume() + ", as snapshot " + done.snapshot() + "." + done.wayBack());
    }

    private VolumeApi.Upload upload(VolumeApi.Summary volume, String requestId, String directory) {
        return new VolumeApi.Upload(
                volume.deployment(), volume.role(), volume.index(), volume.name(), requestId, directory, replace);
    }

    private boolean namesFile(VolumeApi.Summary volume) {
        if (tar || Files.isDirectory(source) || path.matches("(.*/)?\\.?")) {
            return false;
        }
        VolumeApi.Snapshot newest = show(volume).value().volume().newest();
        return newest == null || Lookup.unless("PathNotFound",
                () -> client().call(VolumeApi.BROWSE, browse(volume, newest.number(), path, null, 1)))
                .filter(found -> found.type().equals("directory")).isEmpty();
    }

    private boolean isRepeatable() {
        return !source.equals(STANDARD_INPUT) && (Files.isRegularFile(source) || Files.isDirectory(source));
    }

    /** A fault of the source is a {@link CliException}, so that it is not taken for a fault of the node. */
    private InputStream open(Optional<String> fileName) {
        if (opened.getAndSet(true) && !isRepeatable()) {
            throw new CliException("the upload has failed, and a pipe cannot be read twice; 'lazuli volume show " + name
                    + "' tells whether it has arrived");
        }
        try {
            files = tar ? null : new TarStream(source, fileName,
                    special -> warn(List.of(special + " is no file, directory or link, and is left out")));
            return new FilterInputStream(tar ? openTar() : files) {
                @Override
                public int read(byte[] into, int offset, int length) {
                    try {
                        return in.read(into, offset, length);
                    } catch (IOException e) {
                        throw unreadable(e);
                    }
                }
            };
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private InputStream openTar() throws IOException {
        InputStream in =
                new BufferedInputStream(source.equals(STANDARD_INPUT) ? System.in : new FileInputStream(source.toFile()));
        in.mark(Short.BYTES);
        int magic = in.read() | in.read() << Byte.SIZE;
        in.reset();
        return magic == GZIPInputStream.GZIP_MAGIC ? new GZIPInputStream(in) : in;
    }

    private static CliException unreadable(IOException failure) {
        return new CliException("nothing was put: " + reason(failure));
    }
}
