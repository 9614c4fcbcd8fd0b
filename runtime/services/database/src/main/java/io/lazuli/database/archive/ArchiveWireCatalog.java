package io.lazuli.database.archive;

import io.lazuli.database.model.SeededDatabases;
import io.lazuli.kernel.wire.WireCatalog;

/** The messages of restores from archives: 2400–2419. */
public final class ArchiveWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar.message(2400, RestoreDesk.Look.class)
                .message(2401, RestoreDesk.Hurry.class)
                .message(2402, RestoreDesk.Task.class)
                .message(2403, RestoreDesk.Seen.class)
                .message(2404, RestoreDesk.State.class)
                .message(2405, SeededDatabases.Wish.class)
                .message(2406, RestoreDesk.Hurried.class)
                .message(2407, RestoreDesk.Aim.class);
    }
}
