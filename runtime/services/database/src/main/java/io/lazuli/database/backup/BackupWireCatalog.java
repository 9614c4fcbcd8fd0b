package io.lazuli.database.backup;

import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.kernel.wire.WireCatalog;

/** The messages of dumps and restores of databases: 2370–2389. */
public final class BackupWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar.message(2370, BackupJobRegistry.Call.class)
                .message(2371, BackupJobRegistry.Begin.class)
                .message(2372, BackupJobRegistry.Read.class)
                .message(2373, BackupJobRegistry.Write.class)
                .message(2374, BackupJobRegistry.Check.class)
                .message(2375, BackupJobRegistry.End.class)
                .message(2376, BackupJobRegistry.Answer.class)
                .message(2377, Piece.class)
                .message(2378, Reason.class)
                .message(2379, BackupJobRegistry.Follow.class);
    }
}
