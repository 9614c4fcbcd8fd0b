package io.lazuli.volume.keeper;

import io.lazuli.fabric.volume.Protection;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.spec.instance.InstanceKey;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The holder's part in automatic failover: it keeps the lease, and tells of planned stops. A part of a keeper. It blocks. */
final class VolumeProtector {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeProtector.class);
    /** A node that has started is a member by then, or has an instance. Its announcement holds until one of the two. */
    private static final long JOIN_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final KeeperContext context;
    private final InstanceKey instance;
    private final VolumeRecords records;
    private final VolumeUsers users;
    private final Runnable onObstacleChange;
    private final long startedNanos;
    private boolean wasLeased;

    VolumeProtector(
            KeeperContext context, InstanceKey instance, VolumeRecords records, VolumeUsers users, Runnable onObstacleChange) {
        this.context = context;
        this.instance = instance;
        this.records = records;
        this.users = users;
        this.onObstacleChange = onObstacleChange;
        this.startedNanos = context.clock().nanos();
    }

    void protect() throws IOException {
        for (Volume volume : records.own()) {
            boolean announced = context.life().stopsByPlan().get() || (volume.protection().announced() && users.isIdle()
                    && context.clock().nanos() - startedNanos < JOIN_NANOS);
            if (volume.protection().automatic() && volume.protection().announced() != announced) {
                records.updateFenced(volume, now -> now.withProtection(protection -> protection.withAnnouncement(announced)));
            }
        }
        if (users.lease.hasEnded() && !users.isIdle()) {
            renewLease();
        }
        // Without a standby or a majority that outlasts this node, a lease could only freeze the programs in vain.
        List<Volume> unleased = records.own().stream().filter(volume -> volume.protection().automatic()
                && !volume.protection().leased() && !volume.protection().standby().isEmpty()).toList();
        if (!unleased.isEmpty() && context.life().outlivesOneNode().getAsBoolean()) {
            beginLease(unleased);
        }
        if (wasLeased != users.lease.isRequired() && users.passLeaseOn()) {
            wasLeased = users.lease.isRequired();
        }
    }

    /** The programs are under the lease before the records say so. */
    private void beginLease(List<Volume> volumes) throws IOException {
        read();
        users.lease.require(true);
        if (!users.passLeaseOn()) {
            throw new IOException("a program cannot be put under the lease");
        }
        volumes.forEach(volume -> records.updateFenced(volume, now -> now.withProtection(Protection::withLease)));
    }

    /** Any thread, also during a pass. Renewals may overlap, because a read can hang until long after an election. */
    void renewLease() {
        try {
            read();
        } catch (RuntimeException e) {
            LOG.debug("The lease of {} cannot be renewed now", instance, e);
        }
        users.passLeaseOn();
        if (users.checkLease()) {
            onObstacleChange.run();
        }
    }

    /** It reads the whole deployment, because a volume that has changed hands keeps its token. */
    private void read() {
        long readNanos = context.clock().nanos();
        List<Volume> held = users.held();
        if (VolumeLease.isGrantedBy(context.catalog().of(instance.deployment()), held)) {
            users.lease.renewFrom(readNanos);
        }
    }
}
