package io.lazuli.database.proxy;

import io.lazuli.kernel.wire.WireCatalog;

/** The messages between the proxies of databases: 2350–2369. */
public final class ProxyWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar.message(2350, DatabaseEdge.Cancel.class).message(2351, DatabaseEdge.Cancelled.class);
    }
}
