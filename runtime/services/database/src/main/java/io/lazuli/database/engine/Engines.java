package io.lazuli.database.engine;

import com.typesafe.config.Config;
import io.lazuli.database.model.EngineOffer;
import io.lazuli.database.model.Server;
import io.lazuli.database.model.ServerLinks;
import io.lazuli.service.NodePlace;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The PostgreSQL of one storage node. It starts no process before it is asked for an offer or a server's work. Any thread. */
public final class Engines {

    private static final Logger LOG = LoggerFactory.getLogger(Engines.class);
    private static final Duration OBSTACLE_LIFETIME = Duration.ofSeconds(5);

    private record Obstacle(String sentence, Deadline expiry) {}

    private final EngineSettings settings;
    private final Installations installations;
    private final NodePlace place;
    private final WalHolds holds = new WalHolds();
    private final ServerLinks links;
    private final BooleanSupplier hasExtensionList;
    private final ServerSandbox.Settings sandboxSettings;
    /** By the server's program. A node tries each once. */
    private final Map<Path, Optional<ServerSandbox>> sandboxes = new ConcurrentHashMap<>();
    private volatile ServerUser user;
    private volatile Obstacle obstacle;

    /** @param hasExtensionList false while the cloud may go back to a release that could not restore a listed extension */
    public Engines(Config config, NodePlace place, ServerLinks links, BooleanSupplier hasExtensionList) {
        this.hasExtensionList = hasExtensionList;
        this.settings = EngineSettings.read(config);
        this.installations = new Installations(config);
        this.sandboxSettings = ServerSandbox.Settings.read(config);
        this.place = place;
        this.links = links;
    }

    /** It blocks. */
    public EngineOffer offer() {
        String node = place.id().value();
        List<Integer> majorVersions = installations.majorVersions();
        if (majorVersions.isEmpty()) {
            return new EngineOffer(node, List.of(), installations.missing(0));
        }
        try {
            user();
            Map<Integer, List<String>> extensions = new TreeMap<>();
            for (int majorVersion : majorVersions) {
                extensions.put(majorVersion, extensions(majorVersion));
            }
            return new EngineOffer(node, majorVersions, "", extensions);
        } catch (IOException e) {
            return new EngineOffer(node, List.of(), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new EngineOffer(node, List.of(), "the node is stopping");
        }
    }

    private List<String> extensions(int majorVersion) throws InterruptedException {
        try {
            return ExtensionFolder.names(installations.extensionFolder(installations.program(majorVersion, "postgres")
                    .orElseThrow(() -> new IOException(installations.missing(majorVersion)))));
        } catch (IOException e) {
            LOG.debug("the extensions of PostgreSQL {} cannot be listed", majorVersion, e);
            return List.of();
        }
    }

    /** @param onExit runs on another thread when the postmaster ends, unless a call of the server has ended it */
    public Server server(Path copyDirectory, String databaseName, int majorVersion, Runnable onExit) {
        return assemble(copyDirectory, databaseName, majorVersion, onExit);
    }

    /** @param directory its name ends with {@link Seed#SUFFIX} */
    public Seed seed(Path directory, String databaseName, int majorVersion) {
        return assemble(directory, databaseName, majorVersion, () -> { }).asSeed();
    }

    public WalHolds holds() {
        return holds;
    }

    private PostgresServer assemble(Path directory, String databaseName, int majorVersion, Runnable onExit) {
        CopyFiles files = new CopyFiles(directory.toAbsolutePath().normalize(), this::user);
        Programs programs = new Programs(installations, majorVersion, files, new CopyProcesses(place.id(), files), this::sandbox);
        ServerConfig config =
                new ServerConfig(settings, databaseName, endLsn -> holds.keptBytes(files.directory, endLsn), hasExtensionList);
        return new PostgresServer(databaseName, files, programs, links, new Postmaster(config, files, programs, links, onExit));
    }

    /** It blocks. */
    public Optional<Path> program(int majorVersion, String name) {
        return installations.program(majorVersion, name);
    }

    private Optional<ServerSandbox> sandbox(Path postgres) throws IOException, InterruptedException {
        if (settings.sandboxed() && !sandboxes.containsKey(postgres)) {
            sandboxes.put(postgres, ServerSandbox.find(sandboxSettings, user(), postgres, place.directory()));
        }
        return sandboxes.getOrDefault(postgres, Optional.empty());
    }

    private ServerUser user() throws IOException, InterruptedException {
        if (user == null) {
            Obstacle known = obstacle;
            if (known != null && !known.expiry().hasPassed()) {
                throw new IOException(known.sentence());
            }
            try {
                user = ServerUser.choose(settings.user(), place.directory().toAbsolutePath(), place.development());
            } catch (IOException e) {
                obstacle = new Obstacle(e.getMessage(), new Deadline(OBSTACLE_LIFETIME));
                throw e;
            }
        }
        return user;
    }
}
