package io.lazuli.fabric.service;

import io.lazuli.host.place.NameFiles;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.UncheckedIo;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import java.time.Duration;
import java.util.List;

/** Deletes the logs and files of deployments that were purged while this node did not hear of it. */
final class PurgedNames {

    private static final Duration INTERVAL = Duration.ofMinutes(1);
    /** Each name that is looked up wakes its entity. */
    private static final int MAX_NAMES_PER_RUN = 10;

    private final ServiceContext node;
    private final NameFiles files;
    private String lastName = "";

    private PurgedNames(ServiceContext node) {
        this.node = node;
        this.files = new NameFiles(node.place().directory());
    }

    static void watch(ServiceContext node) {
        node.repeat(new Periodic.OnEveryNode("purged-names", INTERVAL, new PurgedNames(node)::sweep));
    }

    private void sweep() {
        if (!node.formatLevel().hasReached(FormatLevel.TEAMS)) {
            return;
        }
        UncheckedIo.run(() -> {
            List<String> next = files.names().stream().filter(name -> name.compareTo(lastName) > 0).limit(MAX_NAMES_PER_RUN)
                    .toList();
            lastName = next.size() < MAX_NAMES_PER_RUN ? "" : next.getLast();
            for (ComputeNodes.Tenures tenures : node.all(ComputeNodes.Tenures.class)) {
                for (String name : next) {
                    files.purge(name, Blocking.await(tenures.of(name)));
                }
            }
        });
    }
}
