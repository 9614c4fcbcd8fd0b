package io.lazuli.monitor.diagnosis;

import io.lazuli.kernel.wire.WireCatalog;

/** The messages of diagnosis: 1510–1519. */
public final class DiagnosisWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar.message(1510, Informant.Question.class).message(1511, Informant.Reply.class);
    }
}
