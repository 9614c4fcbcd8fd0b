package io.lazuli.storage.workflow.directory;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.proto.HubEntry;

/**
 * Where one hub has its rows. The partition is called {@code hub ACCOUNT/NAME/NUMBER}.
 *
 * @param number positive and random, so a hub that is made again has another partition
 */
public record HubLocation(HubName name, int group, long number) {

    public static final String PREFIX = "hub ";

    public static HubLocation of(String account, HubEntry entry) {
        return new HubLocation(new HubName(account, entry.getName()), entry.getGroup(), entry.getNumber());
    }

    /** @param partition one whose name has the {@link #PREFIX} */
    public static HubLocation of(PartitionId partition) {
        String[] parts = partition.name().substring(PREFIX.length()).split("/", -1);
        return new HubLocation(new HubName(parts[0], parts[1]), partition.group(), Long.parseLong(parts[2]));
    }

    public PartitionId partition() {
        return new PartitionId(group, PartitionKind.MAP, PREFIX + name + "/" + number);
    }
}
