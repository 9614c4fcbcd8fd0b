package io.lazuli.storage.journal;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import java.util.UUID;

/**
 * Where a deployment keeps one journal or one shard. The names and the value are part of the stored format. All names begin
 * like hashed persistence ids and go on unlike any, so no persistence id has such a partition.
 *
 * <pre>
 * group 0    sha256:/DEPLOYMENT/id/HASH        the location of a persistence id
 * group 0    sha256:/DEPLOYMENT/shard/ROLE/N   the location of a shard
 * group 0    sha256:owner/HASH                 the deployment that has adopted a shared persistence id
 * group 0    sha256:removal/DEPLOYMENT         the revision of the last removal whose deletion is complete
 * any group  sha256:rows/DEPLOYMENT/UUID       the data
 * </pre>
 *
 * @param name the persistence id, cut to {@link #MAX_NAME_CHARS}, or {@code ROLE/N}; for people
 */
record JournalLocation(PartitionId partition, String name) {

    /** Of the only row in each of the partitions in group 0. */
    static final byte[] KEY = {'l'};
    static final String LOCATORS = "sha256:/";

    private static final int VERSION = 1;
    private static final int MAX_NAME_CHARS = 1_000;
    private static final String DATA = "sha256:rows/";

    static JournalLocation fresh(int group, String deployment, UUID unique, String name) {
        return new JournalLocation(new PartitionId(group, PartitionKind.JOURNAL, DATA + deployment + "/" + unique), name);
    }

    static String prefixOf(String deployment) {
        return LOCATORS + deployment + "/";
    }

    /** @param journal {@code id/HASH} or {@code shard/ROLE/N} */
    static PartitionId of(String deployment, String journal) {
        return inGroupZero(prefixOf(deployment) + journal);
    }

    static PartitionId ofId(String deployment, String persistenceId) {
        return inGroupZero(prefixOf(deployment) + "id/" + PersistencePartition.hashOf(persistenceId));
    }

    static PartitionId ofShard(String deployment, String shard) {
        return inGroupZero(prefixOf(deployment) + "shard/" + shard);
    }

    static PartitionId ownerOf(PartitionId shared) {
        return inGroupZero("sha256:owner/" + PersistencePartition.hashOf(shared.name()));
    }

    static PartitionId removalOf(String deployment) {
        return inGroupZero("sha256:removal/" + deployment);
    }

    /** Whether it lies where all deployments shared their persistence ids before format level 6. */
    boolean isAdopted() {
        return !partition.name().startsWith(DATA);
    }

    byte[] encode() {
        return new StoredWriter(VERSION).text(partition.toString())
                .text(name.substring(0, Math.min(name.length(), MAX_NAME_CHARS))).toByteArray();
    }

    static JournalLocation decode(byte[] value) {
        StoredReader reader = new StoredReader("a journal's location", value, VERSION);
        JournalLocation location = new JournalLocation(PartitionId.parse(reader.text()), reader.text());
        reader.end();
        return location;
    }

    private static PartitionId inGroupZero(String name) {
        return new PartitionId(0, PartitionKind.JOURNAL, name);
    }
}
