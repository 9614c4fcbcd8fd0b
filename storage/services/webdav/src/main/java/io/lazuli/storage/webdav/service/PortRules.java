package io.lazuli.storage.webdav.service;

import com.typesafe.config.Config;
import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.listen.TrustedProxies;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.service.blobs.DriveAddress;
import io.vertx.core.http.HttpServerRequest;

/**
 * What the port of WebDAV answers before any password is asked for. Every request carries one, so outside development mode none
 * is taken in plain HTTP. Loopback is no exception, because a proxy of this machine would pass for it.
 */
record PortRules(DriveAddress address, boolean refusesPlain, TrustedProxies proxies) {

    /** By this a node tells its own cloud from another on a shared port. */
    static final String OWNER_PATH = "/.lazuli/webdav";

    private static final String NO_TLS = "this node has no TLS for WebDAV, and takes no passwords in clear text; give it a"
            + " certificate and set lazuli.tls.webdav = required, or name a proxy with HTTPS in lazuli.http.trusted-proxies";

    /** @throws io.lazuli.kernel.SettingsException if a value is wrong */
    static PortRules of(Config config, String host) {
        SettingsReader keys = new SettingsReader(config).under("lazuli.webdav");
        String scheme = TlsMode.schemeOf(config, PortTable.WEBDAV);
        boolean refusesPlain = scheme.equals("https");
        String url = keys.stringOrEmpty("url").strip().replaceFirst("/$", "");
        if (!url.isEmpty() && !url.matches("(https|" + scheme + ")://[\\w.:\\[\\]-]+")) {
            throw keys.wrong("url", "must be an address without a path, such as https://files.example.org");
        }
        TrustedProxies proxies =
                new TrustedProxies(AddressRange.listOf(new SettingsReader(config).under("lazuli.http"), "trusted-proxies"));
        boolean shut = refusesPlain && TlsMode.ofPort(config, "webdav") == TlsMode.OFF && proxies.ranges().isEmpty();
        String advertised = url.isEmpty() ? scheme + "://" + new HostPort(host, PortTable.WEBDAV.advertised(config)) : url;
        return new PortRules(new DriveAddress(advertised, shut ? NO_TLS : ""), refusesPlain, proxies);
    }

    /** @param owner the answer at {@link #OWNER_PATH} */
    boolean answers(HttpServerRequest request, String owner) {
        if (OWNER_PATH.equals(request.path())) {
            end(request, 200, owner);
        } else if (refusesPlain && !proxies.isHttps(request)) {
            end(request, 403, "WebDAV needs HTTPS: "
                    + (address.problem().isEmpty() ? "begin its address with https://" : address.problem()) + "\n");
        }
        return request.response().ended();
    }

    private static void end(HttpServerRequest request, int status, String text) {
        request.response().setStatusCode(status).putHeader("Content-Type", "text/plain; charset=utf-8")
                .putHeader("Connection", "close").end(text);
    }
}
