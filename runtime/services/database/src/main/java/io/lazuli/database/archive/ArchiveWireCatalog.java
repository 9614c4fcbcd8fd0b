package io.lazuli.database.archive;

import io.lazuli.database.model.SeededDatabases;
import io.lazuli.kernel.wire.WireCatalog;

/** The messages of restores from archives: 2400–2419. */
public final class ArchiveWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar.message(2400, RestoreEndpoint.Poll.class)
                .message(2401, RestoreEndpoint.Flush.class)
                .message(2402, RestoreEndpoint.Task.class)
                .message(2403, RestoreEndpoint.PollReply.class)
                .message(2404, RestoreEndpoint.State.class)
                .message(2405, SeededDatabases.SeedRequest.class)
                .message(2406, RestoreEndpoint.FlushAccepted.class)
                .message(2407, RestoreEndpoint.RecoveryTarget.class);
    }
}
