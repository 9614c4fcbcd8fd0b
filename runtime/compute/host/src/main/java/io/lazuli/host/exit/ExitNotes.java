package io.lazuli.host.exit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.host.ExitCall;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.spec.instance.InstanceKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exits that the cloud may not know of yet: small files that are synced, so that they survive the process and a power
 * cut. At most {@link #MAX_NOTES}; what comes when there are so many is not kept. All methods block.
 */
final class ExitNotes {

    static final int MAX_NOTES = 200;

    private static final Logger LOG = LoggerFactory.getLogger(ExitNotes.class);
    private static final String SUFFIX = ".json";

    private final Path directory;

    /** The directory is made when there is something to keep. */
    ExitNotes(Path directory) {
        this.directory = directory;
    }

    void keep(ExitCall call) throws IOException {
        DurableFiles.createDirectories(directory);
        if (files().size() >= MAX_NOTES) {
            throw new IOException(directory + " holds " + MAX_NOTES + " exits that could not be reported");
        }
        DurableFiles.replace(file(call), ConfigValueFactory.fromMap(Map.of(
                "instance", call.key().toString(), "generation", call.generation(), "node", call.node().value(),
                "atMillis", call.atMillis()))
                .render(ConfigRenderOptions.concise()));
    }

    void forget(ExitCall call) throws IOException {
        Files.deleteIfExists(file(call));
    }

    /** In the order of time; a file that cannot be read is removed. */
    List<ExitCall> all() throws IOException {
        List<ExitCall> calls = new ArrayList<>();
        for (Path file : files()) {
            try {
                Config note = ConfigFactory.parseFile(file.toFile());
                calls.add(new ExitCall(
                        InstanceKey.parse(note.getString("instance")), note.getLong("generation"),
                        new NodeId(note.getString("node")), note.getLong("atMillis")));
            } catch (ConfigException | IllegalArgumentException e) {
                LOG.warn("{} tells of no exit and is removed", file, e);
                Files.delete(file);
            }
        }
        return calls;
    }

    private List<Path> files() throws IOException {
        if (Files.notExists(directory)) {
            return List.of();
        }
        return DurableFiles.list(directory).stream().filter(file -> file.toString().endsWith(SUFFIX)).sorted().toList();
    }

    private Path file(ExitCall call) {
        return directory.resolve(call.atMillis() + "-" + call.key().toString().replace('/', '.') + SUFFIX);
    }
}
