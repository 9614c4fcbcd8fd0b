package io.lazuli.spec.agent;

import io.lazuli.kernel.wire.WireCatalog;
import io.lazuli.spec.role.JobOptions;

/** The host's messages about jobs: 1340–1369. A number never changes its meaning. */
public final class JobWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar
                .message(1340, JobOptions.class)
                .message(1341, JobProtocol.Sync.class)
                .message(1342, JobProtocol.ReadRunLog.class)
                .message(1343, JobProtocol.Order.class)
                .message(1344, JobProtocol.RunReport.class)
                .message(1345, JobProtocol.RunStatus.class)
                .message(1346, RunResult.class)
                .message(1347, RunResult.State.class)
                .message(1348, LogTail.class);
    }
}
