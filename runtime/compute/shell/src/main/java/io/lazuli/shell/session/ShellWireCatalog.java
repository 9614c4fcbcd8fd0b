package io.lazuli.shell.session;

import io.lazuli.host.session.Terminal;
import io.lazuli.kernel.wire.WireCatalog;

/** The messages of shells: 2600–2619. */
public final class ShellWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar
                .message(2600, ShellSupervisor.Open.class)
                .message(2601, ShellRequest.Attach.class)
                .message(2602, ShellRequest.Exec.class)
                .message(2603, Terminal.class)
                .message(2604, ShellPacket.class);
    }
}
