package io.lazuli.host.job;

import io.lazuli.host.JobOptions;
import io.lazuli.host.JobProtocol;
import io.lazuli.host.LogTail;
import io.lazuli.host.RunResult;
import io.lazuli.kernel.wire.WireCatalog;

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
