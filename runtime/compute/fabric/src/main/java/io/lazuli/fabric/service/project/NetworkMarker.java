package io.lazuli.fabric.service.project;

import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.net.tls.TlsSettings;
import io.lazuli.service.Hooks;
import io.lazuli.service.IsolationGaps;
import io.lazuli.service.ServiceContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes in the node's directory whether a project has its own network. Such a cloud is not grown without TLS between nodes, and
 * {@code lazuli up} must know that also while no node runs. Thread-safe.
 */
final class NetworkMarker implements Hooks.GrowthCheck {

    private static final Logger LOG = LoggerFactory.getLogger(NetworkMarker.class);

    private final ServiceContext node;
    private final StoredProjects projects;
    private final Path file;
    private final Lock refreshing = new ReentrantLock();
    private volatile boolean inUse;

    NetworkMarker(ServiceContext node, StoredProjects projects) {
        this.node = node;
        this.projects = projects;
        this.file = node.place().directory().resolve(DataDirectory.NETWORKS_FILE);
        this.inUse = Files.exists(file);
    }

    /** It blocks. After a failure the former note holds until the next call. */
    void refresh() {
        if (!projects.level().hasReached(FormatLevel.NETWORKS)) {
            return;
        }
        refreshing.lock();
        try {
            inUse = Blocking.await(projects.read()).listed().stream().anyMatch(ProjectEntry::network);
            if (!inUse) {
                Files.deleteIfExists(file);
            } else if (Files.notExists(file)) {
                DurableFiles.replace(file, "");
            }
        } catch (IOException e) {
            LOG.warn("{} cannot be changed: {}", file, e.toString());
        } catch (FabricException noMajority) {
            LOG.debug("{} stays as it is: {}", file, noMajority.getMessage());
        } finally {
            refreshing.unlock();
        }
    }

    @Override
    public Optional<String> obstacle() {
        return !inUse || TlsSettings.isBetweenNodes(node.config()) ? Optional.empty() : Optional.of(
                "a project has its own network, so several nodes need TLS between them; "
                + IsolationGaps.tlsRemedy(node.config()));
    }
}
