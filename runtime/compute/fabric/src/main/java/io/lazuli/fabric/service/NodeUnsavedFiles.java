package io.lazuli.fabric.service;

import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.host.HostSettings;
import io.lazuli.host.unsaved.LossOutbox;
import io.lazuli.host.unsaved.UnsavedFiles;
import io.lazuli.host.unsaved.WriteWatch;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.StopStage;
import io.lazuli.service.periodic.Periodic;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Tells which files the programs of a compute node have written outside their volumes. It starts before {@link NodeRoles}. */
public final class NodeUnsavedFiles implements Service {

    private static final Duration SEND_INTERVAL = Duration.ofSeconds(2);
    /** What a stopping node has not sent by then waits for its next start. */
    private static final long FLUSH_TIMEOUT_MILLIS = 1_000;

    @Override
    public Descriptor describe() {
        return Descriptor.named("unsaved-files").onlyOn(MemberFacts.COMPUTE);
    }

    @Override
    public void start(ServiceContext node) {
        VolumeCatalog volumes = node.require(VolumeCatalog.class);
        LossOutbox outbox = new LossOutbox(NodeRoles.hostDirectory(node).resolve("losses"), node.require(LossOutbox.Sink.class));
        UnsavedFiles files = new UnsavedFiles(node.place().directory().toAbsolutePath(),
                HostSettings.of(node.config(), Optional.empty()).logMaxBytes(), outbox,
                (instance, beforeMillis) -> volumes.of(instance.deployment()).stream()
                        .filter(volume -> volume.instance().equals(instance)
                                || (volume.isShared() && volume.users().contains(instance.role())))
                        .filter(volume -> !volume.retention().deleted() && volume.createdAtMillis() < beforeMillis)
                        .map(volume -> volume.mount().name()).collect(Collectors.toSet()),
                node.clock());
        files.reportLeftovers();
        node.provide(WriteWatch.class, files);
        node.spawn(files.responder(), "unsaved-files");
        node.repeat(new Periodic.OnEveryNode("loss-events", SEND_INTERVAL, outbox::send));
        node.onStop(StopStage.FLUSH, () -> files.flush().thenRunAsync(outbox::send, Thread::startVirtualThread)
                .completeOnTimeout(null, FLUSH_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
    }
}
