package io.lazuli.cli.blob;

import io.lazuli.cli.diagnosis.Words;
import io.lazuli.storage.client.BlobXml.Listed;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;

/**
 * Gets all blobs below a prefix, and tells at the end which of them could not be written. Where names compete for a path,
 * {@code dir/x} wins over {@code dir}, and a plain name over one like {@code /x} or {@code a//x}.
 */
final class TreeDownload {

    /** Further ones are only counted. */
    private static final int MAX_TOLD_FAILURES = 10_000;

    private interface Step {
        void run() throws IOException;
    }

    private final BlobClient client;
    private final BlobAddress prefix;
    private final TargetDirectory target;
    private final Console console;
    private final Progress progress;
    private final Download download;
    private final Parallel small;
    private final Set<Path> takenByOddNames = new HashSet<>();
    private final List<String> failures = new ArrayList<>();
    private boolean hasOddNames;
    private long failedBlobs;
    private long writtenBlobs;
    private long writtenBytes;

    TreeDownload(
            BlobClient client, BlobAddress prefix, TargetDirectory target, ExecutorService workers, int parallel,
            Console console) {
        this.client = client;
        this.prefix = prefix;
        this.target = target;
        this.console = console;
        this.progress = new Progress(console, prefix.toString(), 0);
        this.download = new Download(client, workers, parallel, progress);
        this.small = new Parallel(workers, parallel);
    }

    /** Throws a {@link CliException} if any blob is missing. */
    void run() throws IOException {
        if (Files.exists(target.root()) && !Files.isDirectory(target.root())) {
            throw new CliException(target.root() + " is no directory");
        }
        try (small) {
            pass(true);
            if (hasOddNames) {
                pass(false);
            }
        } finally {
            tellFailures();
        }
        if (writtenBlobs + failedBlobs == 0) {
            throw new CliException("there are no blobs in " + prefix);
        }
        console.print("Got " + Words.count(writtenBlobs, "blob") + " into " + target.root()
                + " (" + ByteCount.of(writtenBytes) + ").");
        if (failedBlobs > 0) {
            throw new CliException(Words.count(failedBlobs, "blob") + " could not be written;"
                    + " 'lazuli blob get CONTAINER/NAME FILE' gives a blob another name");
        }
    }

    /** A blob waits until all names that begin with its own are begun, so no more wait than a name has characters. */
    private void pass(boolean plainNames) throws IOException {
        Deque<Listed> waiting = new ArrayDeque<>();
        BlobCommand.InAccount.eachPage(client, prefix, page -> {
            // Other tools leave empty blobs to stand for directories.
            List<Listed> files = page.stream().filter(blob -> blob.lengthBytes() > 0 || !blob.name().endsWith("/")).toList();
            List<Listed> due = files.stream().filter(blob -> TargetDirectory.isPlain(nameOf(blob)) == plainNames).toList();
            hasOddNames |= due.size() < files.size();
            progress.expect(due.stream().mapToLong(Listed::lengthBytes).sum());
            for (Listed blob : due) {
                while (!waiting.isEmpty() && !blob.name().startsWith(waiting.peek().name())) {
                    begin(waiting.pop());
                }
                waiting.push(blob);
            }
        });
        while (!waiting.isEmpty()) {
            begin(waiting.pop());
        }
        small.await();
    }

    private void begin(Listed listed) {
        String name = nameOf(listed);
        BlobAddress blob = prefix.child(name);
        attempt(blob, () -> {
            Path file = fileFor(name);
            if (TargetDirectory.isDirectory(file)) {
                // Hadoop marks a directory by an empty blob of its name.
                if (listed.lengthBytes() > 0) {
                    throw new CliException(file + " is a directory");
                }
            } else if (listed.lengthBytes() <= Download.RANGE_BYTES) {
                small.add(() -> {
                    attempt(blob, () -> get(blob, file, true));
                    return null;
                });
            } else {
                small.await();
                get(blob, file, false);
            }
        });
    }

    private Path fileFor(String name) throws IOException {
        if (!TargetDirectory.isPlain(name)) {
            Path path = TargetDirectory.relative(name);
            if (!takenByOddNames.add(path) || client.properties(prefix.child(path.toString())).isPresent()) {
                throw new CliException("another blob has the file name " + path);
            }
        }
        return target.prepare(name);
    }

    /** What was deleted since it was listed is passed over. */
    private void get(BlobAddress blob, Path file, boolean onWorker) throws IOException {
        BlobClient.Properties properties = client.properties(blob).orElse(null);
        if (properties == null) {
            return;
        }
        if (!onWorker) {
            download.run(blob, properties, file);
        } else if (properties.lengthBytes() <= Download.RANGE_BYTES) {
            download.runWhole(blob, properties, file);
        } else {
            throw new CliException("it changed during the download; try again");
        }
        written(properties.lengthBytes());
    }

    /** Only a cloud that does not answer ends the whole download. */
    private void attempt(BlobAddress blob, Step step) {
        try {
            step.run();
        } catch (IOException e) {
            failed(blob, BlobCommand.InAccount.reason(e));
        } catch (CliException e) {
            if (client.hasGivenUp() || Thread.currentThread().isInterrupted()) {
                throw e;
            }
            failed(blob, e.getMessage());
        }
    }

    private synchronized void written(long bytes) {
        writtenBlobs++;
        writtenBytes += bytes;
    }

    private synchronized void failed(BlobAddress blob, String reason) {
        if (++failedBlobs <= MAX_TOLD_FAILURES) {
            failures.add(reason.startsWith(blob + ": ") ? reason : blob + ": " + reason);
        }
    }

    private synchronized void tellFailures() {
        failures.stream().sorted().forEach(failure -> console.note("Not written: " + failure.replace('\n', ' ')));
    }

    private String nameOf(Listed blob) {
        return blob.name().substring(prefix.name().length());
    }
}
