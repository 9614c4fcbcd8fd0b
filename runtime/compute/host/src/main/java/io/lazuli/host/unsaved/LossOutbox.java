package io.lazuli.host.unsaved;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.UncheckedIo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The losses that the cloud's events lack so far. They are files, because a node that stops may not reach the store. Blocks. */
public final class LossOutbox {

    /** @param message one line for people */
    public record Loss(long atMillis, String deployment, String project, String message) {}

    /** Stores losses as events. It blocks. */
    public interface Sink {

        /** @return false if they must be offered again */
        boolean record(List<Loss> losses);
    }

    private static final Logger LOG = LoggerFactory.getLogger(LossOutbox.class);
    private static final int MAX_LOSSES = 500;
    private static final Pattern FORM = Pattern.compile("([0-9]{1,18}) (\\S+) (\\S+) (.+)\n");

    private final Path directory;
    private final Sink sink;
    private final Object sending = new Object();

    public LossOutbox(Path directory, Sink sink) {
        this.directory = directory;
        this.sink = sink;
    }

    synchronized void add(Loss loss) throws IOException {
        if (waiting().size() >= MAX_LOSSES) {
            throw new IOException(MAX_LOSSES + " events wait for the store already");
        }
        Files.writeString(Files.createDirectories(directory).resolve(loss.atMillis() + "-" + UUID.randomUUID()),
                loss.atMillis() + " " + loss.deployment() + " " + loss.project() + " " + loss.message() + "\n");
    }

    /** A crash or a commit with an unknown outcome can repeat an event. */
    public void send() {
        synchronized (sending) {
            UncheckedIo.run(() -> {
                List<Path> files = waiting();
                List<Loss> losses = new ArrayList<>();
                for (Path file : files) {
                    read(file).ifPresentOrElse(losses::add, () -> LOG.warn("The event in {} is damaged", file));
                }
                if (losses.isEmpty() || sink.record(losses)) {
                    for (Path file : files) {
                        Files.delete(file);
                    }
                }
            });
        }
    }

    private synchronized List<Path> waiting() throws IOException {
        return DurableFiles.listIfPresent(directory).stream().sorted().toList();
    }

    private static Optional<Loss> read(Path file) throws IOException {
        return FORM.matcher(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)).results().findFirst()
                .map(found -> new Loss(Long.parseLong(found.group(1)), found.group(2), found.group(3), found.group(4)));
    }
}
