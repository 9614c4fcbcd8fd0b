package io.lazuli.cli.team;

import io.lazuli.api.project.ProjectApi;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Unambiguous;
import io.lazuli.kernel.config.Numbers;
import io.lazuli.kernel.config.Sizes;
import picocli.CommandLine.Option;

/** The quotas of a project. */
final class QuotaOptions {

    private static final String NONE = "none";
    private static final long MIB = 1 << 20;

    @Option(names = "--max-instances", paramLabel = "N|none", description = "The most instances of all its deployments.")
    private String instances;

    @Option(names = "--max-memory", paramLabel = "SIZE|none", description = "The most memory of all its instances, such as 8G.")
    private String memory;

    @Option(names = "--max-volumes", paramLabel = "SIZE|none",
            description = "The sizes of all its volumes together, such as 100G.")
    private String volumes;

    @Option(names = "--max-databases", paramLabel = "N|none", description = "The most databases that it can have.")
    private String databases;

    @Option(names = "--max-database-size", paramLabel = "SIZE|none",
            description = "The size of all its databases together from which it gets no new one. Writes go on.")
    private String databaseSize;

    @Option(names = "--max-images", paramLabel = "SIZE|none",
            description = "The size of all images that its deployments run or can roll back to.")
    private String images;

    @Option(names = "--max-snapshots", paramLabel = "SIZE|none",
            description = "The size of all snapshots of its volumes from which none is taken by hand. Automatic ones go on.")
    private String snapshots;

    /** Null if the option is not given, and 0 for none. */
    Integer maxInstances() {
        return count("--max-instances", instances);
    }

    /** The same. As in the memory of a role, 1G is 1024M. */
    Long maxMemoryMib() {
        return mib("--max-memory", memory);
    }

    Long maxVolumesMib() {
        return mib("--max-volumes", volumes);
    }

    Integer maxDatabases() {
        return count("--max-databases", databases);
    }

    Long maxDatabasesMib() {
        return mib("--max-database-size", databaseSize);
    }

    Long maxImagesMib() {
        return mib("--max-images", images);
    }

    Long maxSnapshotsMib() {
        return mib("--max-snapshots", snapshots);
    }

    /** A node of an earlier version ignores the parameter. */
    void requireApplied(ProjectApi.Project project) {
        if (volumes != null && maxVolumesMib() != 0 && project.volumesMib() == null) {
            throw new CliException("all is done but --max-volumes: the cloud's version of Lazuli has no volumes; upgrade it");
        }
        if (isIgnored(maxDatabases(), project.databaseCount()) || isIgnored(maxDatabasesMib(), project.databasesMib())
                || isIgnored(maxImagesMib(), project.imagesMib()) || isIgnored(maxSnapshotsMib(), project.snapshotsMib())) {
            throw new CliException("all is done but the quotas of databases, images and snapshots: the node that has answered "
                    + "does not know them; upgrade all nodes first");
        }
    }

    private static boolean isIgnored(Number asked, ProjectApi.Quota answered) {
        return asked != null && asked.longValue() != 0 && answered == null;
    }

    private static Integer count(String option, String number) {
        if (number == null) {
            return null;
        }
        long count = Unambiguous.read(() -> Numbers.whole(number)).orElse(0);
        if ((count < 1 || count > Integer.MAX_VALUE) && !number.equalsIgnoreCase(NONE)) {
            throw new CliException(option + " must be a whole number from 1 on, or 'none'; not '" + number + "'");
        }
        return (int) count;
    }

    private static Long mib(String option, String size) {
        if (size == null) {
            return null;
        }
        long mib = Unambiguous.read(() -> Sizes.ofMemory(size, Long.MAX_VALUE)).orElse(0) / MIB;
        if (mib == 0 && !size.equalsIgnoreCase(NONE)) {
            throw new CliException(option + " must be a size from 1M on, such as 8G, or 'none'; not '" + size + "'");
        }
        return mib;
    }
}
