package io.lazuli.database.backup;

import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.kernel.wire.WireCatalog;

/** The messages of dumps and restores of databases: 2370–2389. */
public final class BackupWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar.message(2370, JobKeeper.Call.class)
                .message(2371, JobKeeper.Begin.class)
                .message(2372, JobKeeper.Read.class)
                .message(2373, JobKeeper.Write.class)
                .message(2374, JobKeeper.Check.class)
                .message(2375, JobKeeper.End.class)
                .message(2376, JobKeeper.Answer.class)
                .message(2377, Piece.class)
                .message(2378, Reason.class)
                .message(2379, JobKeeper.Follow.class);
    }
}
