package io.lazuli.spec.role;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What gateways do to the requests and answers of one role.
 *
 * @param canonicalHost to which its other hosts redirect, in the form of {@link Route#host}; empty for none
 * @param responseHeaders that replace those of every answer; an empty value removes the header
 */
public record GatewayPolicy(
        boolean compression, String canonicalHost, Map<String, String> responseHeaders, RequestLimits limits, PageFile errorPage,
        PageFile maintenancePage) {

    public static final GatewayPolicy NONE = new GatewayPolicy(false, "", Map.of(), RequestLimits.NONE, "", "");

    public GatewayPolicy {
        responseHeaders = Map.copyOf(responseHeaders);
    }

    /** The pages are paths in the role's package, or empty. */
    public GatewayPolicy(
            boolean compression, String canonicalHost, Map<String, String> responseHeaders, RequestLimits limits,
            String errorPage, String maintenancePage) {
        this(compression, canonicalHost, responseHeaders, limits, PageFile.of(errorPage), PageFile.of(maintenancePage));
    }

    /** The policy of a role, with pages that name its package. */
    public static GatewayPolicy of(RoleOptions role, String packageDigest) {
        GatewayPolicy own = role.web().policy();
        return own.withPages(own.errorPage.in(packageDigest, role), own.maintenancePage.in(packageDigest, role));
    }

    /** Takes each page that it lacks from the other policy. */
    public GatewayPolicy orPagesOf(GatewayPolicy other) {
        return withPages(errorPage.isSet() ? errorPage : other.errorPage,
                maintenancePage.isSet() ? maintenancePage : other.maintenancePage);
    }

    private GatewayPolicy withPages(PageFile error, PageFile maintenance) {
        return new GatewayPolicy(compression, canonicalHost, responseHeaders, limits, error, maintenance);
    }

    /** The pages that are set. */
    public List<PageFile> pages() {
        return Stream.of(errorPage, maintenancePage).filter(PageFile::isSet).toList();
    }
}
