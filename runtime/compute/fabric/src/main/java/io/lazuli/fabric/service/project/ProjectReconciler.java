package io.lazuli.fabric.service.project;

import io.lazuli.fabric.api.Holding;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectEntry.Phase;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.Samples;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Completes the changes of projects that a crash or a race has interrupted, and caches their usage for the metrics. */
final class ProjectReconciler {

    /** A removal has taken longer than any request may if its project is still closed after so many rounds. */
    private static final int MAX_CLOSED_ROUNDS = 6;
    private static final long BYTES_PER_MIB = 1L << 20;

    private final ProjectChanges changes;
    private final CloudProjects projects;
    private List<ProjectEntry> closed = List.of();
    private int closedRounds;
    private volatile Optional<Inventory> last = Optional.empty();

    ProjectReconciler(ProjectChanges changes) {
        this.changes = changes;
        this.projects = changes.projects();
    }

    /** It blocks. A cloud that never had a project costs one read. */
    void run() {
        if (Blocking.await(projects.stored().documents().read(ProjectTable.DOCUMENT)).isEmpty()) {
            return;
        }
        Inventory inventory = Blocking.await(projects.inventory());
        last = Optional.of(inventory);
        inventory.table().entries().values().stream().filter(entry -> entry.phase() == Phase.REMOVED)
                .forEach(entry -> Blocking.await(changes.clearAway(entry)));
        reopenAbandoned(inventory.table());
        Blocking.await(changes.align(inventory, Set.of()));
    }

    private void reopenAbandoned(ProjectTable table) {
        List<ProjectEntry> now = table.listed().stream().filter(entry -> entry.phase() == Phase.CLOSING).toList();
        closedRounds = now.equals(closed) ? closedRounds + 1 : 0;
        closed = now;
        if (closedRounds >= MAX_CLOSED_ROUNDS) {
            now.forEach(entry -> Blocking.await(
                    projects.stored().change(stored -> stored.closed(entry.name(), entry.removal(), Phase.OPEN))));
        }
    }

    void resign() {
        closed = List.of();
        last = Optional.empty();
    }

    void sample(Samples samples) {
        last.ifPresent(inventory -> inventory.table().listed().forEach(entry -> {
            String[] labels = {"project", entry.name()};
            samples.gauge("lazuli.project.instances", "Instances that count towards the quota of a project",
                    inventory.holdingsOf(entry.name()).mapToLong(Holding::instances).sum(), labels);
            samples.gauge("lazuli.project.instances.limit", "The quota of instances; 0 for none",
                    entry.quotas().maxInstances(), labels);
            samples.gauge("lazuli.project.memory.bytes", "Memory that counts towards the quota of a project",
                    (double) inventory.holdingsOf(entry.name()).mapToLong(Holding::memoryMib).sum() * BYTES_PER_MIB, labels);
            samples.gauge("lazuli.project.memory.limit.bytes", "The quota of memory; 0 for none",
                    (double) entry.quotas().maxMemoryMib() * BYTES_PER_MIB, labels);
            samples.flag("lazuli.project.sandbox", "Whether the code of a project runs in a sandbox", entry.sandbox(), labels);
            samples.flag("lazuli.project.network", "Whether a project has its own network", entry.network(), labels);
        }));
    }
}
