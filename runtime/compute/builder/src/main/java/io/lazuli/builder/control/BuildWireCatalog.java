package io.lazuli.builder.control;

import io.lazuli.kernel.wire.WireCatalog;

/** The messages of builds: 2500–2519. A number never changes its meaning. */
public final class BuildWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar
                .message(2500, BuildRunner.Wake.class)
                .message(2501, BuildRunner.Awake.class)
                .message(2502, BuildRunner.Probe.class)
                .message(2503, BuildNeeds.class)
                .message(2504, BuildNeeds.Method.class)
                .message(2505, BuildOffer.class);
    }
}
