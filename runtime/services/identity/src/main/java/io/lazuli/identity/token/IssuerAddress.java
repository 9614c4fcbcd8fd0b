package io.lazuli.identity.token;

import io.lazuli.api.identity.IssuerApi;
import io.lazuli.security.identity.Audiences;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where the issuer is. Without a configured URL, each node and each of its names is one.
 *
 * @param url the configured one, else this node's
 * @param tenant a GUID in lower case
 * @param otherOrigin the same host at the issuer's other port, if the cloud has standard ports
 */
public record IssuerAddress(String url, boolean configured, String tenant, Optional<String> otherOrigin) {

    /** The tenant for which Azure's SDKs ask no other host. */
    public static final String ADFS = "adfs";

    public static final String CALLBACK = "/signin/callback/";

    public IssuerAddress(String url, boolean configured, String tenant) {
        this(url, configured, tenant, Optional.empty());
    }

    /** For an issuer that answers both at port 443 and at this port. A URL with a third port is that of a proxy. */
    public IssuerAddress withStandardPorts(int ownPort) {
        String bare = url.replaceFirst(":[0-9]+$", "");
        String withPort = bare + ":" + ownPort;
        return new IssuerAddress(url, configured, tenant, Optional.of(url.equals(bare) ? withPort : bare)
                .filter(other -> configured && url.startsWith("https:") && (url.equals(bare) || url.equals(withPort))));
    }

    /** @param asked scheme, host and port of a request */
    public IssuerAddress askedAt(String asked) {
        return configured ? this : new IssuerAddress(asked, false, tenant);
    }

    public String issuer() {
        return issuer(false);
    }

    public String issuer(boolean adfs) {
        return url + issuerPath(adfs);
    }

    boolean isIssuer(String claimed) {
        return claimed != null && Stream.of(false, true)
                .anyMatch(adfs -> configured ? claimed.equals(issuer(adfs)) : claimed.endsWith(issuerPath(adfs)));
    }

    private String issuerPath(boolean adfs) {
        return adfs ? "/" + ADFS : "/" + tenant + "/v2.0";
    }

    /** Where an outside provider sends a browser back. Each has its own, so none can pass off another's code (RFC 9700). */
    public String callback(String provider) {
        return url + CALLBACK + provider;
    }

    public IssuerApi.Issuer shown() {
        return new IssuerApi.Issuer(url, tenant, issuer(), Audiences.MANAGEMENT + "/.default");
    }
}
