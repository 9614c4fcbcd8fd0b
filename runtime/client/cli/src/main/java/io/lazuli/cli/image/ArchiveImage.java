package io.lazuli.cli.image;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.image.ImageApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Progress;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.ImageArchive;
import io.lazuli.packing.image.ImageConfig;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.packing.image.ResolvedImage;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** An image in an archive or layout on this machine. Only the blobs that the cloud lacks are sent. */
public final class ArchiveImage implements ImageOrigin {

    private static final long PROGRESS_STEP_BYTES = 512 << 10;

    private final Path file;
    private final ImageArchive archive;
    private final ImageArchive.Entry entry;
    private final Optional<String> reference;
    private final Console console;
    private ResolvedImage image;

    private ArchiveImage(Path file, ImageArchive archive, Optional<String> tag, Console console) {
        this.file = file;
        this.archive = archive;
        this.console = console;
        List<String> tags = archive.images().stream().flatMap(each -> each.tags().stream()).toList();
        List<String> meant = tag.map(given -> meantBy(given, tags)).orElse(tags);
        List<ImageArchive.Entry> chosen = archive.images().stream()
                .filter(each -> tag.isEmpty() || each.tags().stream().anyMatch(meant::contains)).toList();
        if (chosen.size() != 1) {
            close();
            throw new CliException(file + " has " + chosen.size() + " images" + tag.map(given -> " named " + given).orElse("")
                    + "; save one alone" + (tags.isEmpty() ? "" : ", or deploy the archive with --image and one of "
                    + String.join(", ", tags)));
        }
        this.entry = chosen.getFirst();
        this.reference = meant.stream().filter(name -> name.contains(":")).findFirst();
    }

    /** It is empty if the path is no archive of images. The tag chooses among several. */
    public static Optional<ArchiveImage> open(Path file, Optional<String> tag, Console console) {
        try {
            return ImageArchive.open(file, Path.of(System.getProperty("java.io.tmpdir")))
                    .map(archive -> new ArchiveImage(file, archive, tag, console));
        } catch (IOException | ImageException e) {
            throw unreadable(file, e);
        }
    }

    /** Tools differ in how much of a name they write, so {@code shop} may mean {@code localhost/shop:latest}. */
    private static List<String> meantBy(String given, List<String> tags) {
        return tags.contains(given) ? List.of(given) : tags.stream().filter(
                own -> Stream.of("/" + given, "/" + given + ":latest", ":" + given).anyMatch(("/" + own)::endsWith)).toList();
    }

    /** The full name that the archive gives the image. A layout often has only a tag. */
    public Optional<String> reference() {
        return reference;
    }

    @Override
    public ImageLock.Entry resolve(AdminClient admin, String deployment, ImageApi.Support support) {
        console.progress("reading " + file);
        try {
            image = archive.resolve(entry, Set.copyOf(support.architectures()));
        } catch (IOException | ImageException e) {
            throw unreadable(file, e);
        }
        if (image.platforms().stream().anyMatch(platform -> bytesOf(platform.blobs()) > support.maxImageBytes()
                || platform.image().layers().size() > support.maxLayers())) {
            throw new CliException(file + " is too large: the cloud takes images of at most "
                    + ByteCount.of(support.maxImageBytes()) + " and " + support.maxLayers() + " layers");
        }
        List<ImageConfig> configs = image.platforms().stream().map(platform -> platform.image().config()).toList();
        return new ImageLock.Entry(image.digest(), image.manifests(),
                configs.stream().flatMap(config -> config.volumes().stream()).toList(),
                configs.stream().flatMap(config -> config.exposedPorts().stream()).toList());
    }

    @Override
    public Transfer store(AdminClient admin, String deployment) {
        List<Blob> missing = image.platforms().stream().flatMap(platform -> missing(admin, deployment, platform)).distinct()
                .toList();
        Progress bar = new Progress(console, file.toString(), bytesOf(missing));
        for (int i = 0; i < missing.size(); i++) {
            Blob blob = missing.get(i);
            LongConsumer progress = progress(bar, bytesOf(missing.subList(0, i)));
            ImageApi.PutBlob request = new ImageApi.PutBlob(deployment, blob.digest(), blob.sizeBytes());
            send(admin, request, blob, progress);
        }
        image.platforms().forEach(platform -> patiently(
                () -> admin.call(ImageApi.PUT_MANIFEST, new ImageApi.PutManifest(deployment, platform.manifestBytes()))));
        List<Blob> layers = image.platforms().stream().flatMap(each -> each.image().layers().stream()).distinct().toList();
        return new Transfer("sent", layers.size(), (int) layers.stream().filter(missing::contains).count(), bytesOf(missing));
    }

    private static Stream<Blob> missing(AdminClient admin, String deployment, ResolvedImage.Platform platform) {
        ImageApi.Blobs asked = new ImageApi.Blobs(
                platform.blobs().stream().map(blob -> new ImageApi.BlobRef(blob.digest(), blob.sizeBytes())).toList());
        return patiently(() -> admin.call(ImageApi.MISSING, new ImageApi.FindMissing(deployment, asked))).blobs().stream()
                .map(blob -> new Blob(blob.digest(), blob.sizeBytes()));
    }

    private void send(AdminClient admin, ImageApi.PutBlob request, Blob blob, LongConsumer progress) {
        Supplier<?> upload = () -> admin.upload(ImageApi.PUT_BLOB, request, () -> content(blob), progress);
        try {
            var unused = upload.get();
        } catch (AdminException | CliException e) {
            // A damaged archive breaks the request off as a lost node does. Only the latter is worth waiting for.
            verify(blob);
            if (e instanceof AdminException refusal && refusal.status() != HttpURLConnection.HTTP_UNAVAILABLE) {
                throw e;
            }
            patiently(upload);
        }
    }

    private void verify(Blob blob) {
        try (InputStream in = content(blob)) {
            in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new CliException(file + " is damaged: " + e.getMessage() + "; save the image again");
        }
    }

    private InputStream content(Blob blob) {
        try {
            return archive.open(blob);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static LongConsumer progress(Progress bar, long earlierBytes) {
        AtomicLong shownStep = new AtomicLong();
        return sentBytes -> {
            long step = sentBytes / PROGRESS_STEP_BYTES;
            if (shownStep.getAndSet(step) != step) {
                bar.show(earlierBytes + sentBytes);
            }
        };
    }

    private static long bytesOf(List<Blob> blobs) {
        return blobs.stream().mapToLong(Blob::sizeBytes).sum();
    }

    private static CliException unreadable(Path file, Exception e) {
        return new CliException(e instanceof AccessDeniedException denied
                ? "no permission for " + denied.getFile() : file + ": " + e.getMessage());
    }

    @Override
    public void close() {
        try {
            archive.close();
        } catch (IOException e) {
            console.note("lazuli: warning: cannot close " + file + ": " + e.getMessage());
        }
    }
}
