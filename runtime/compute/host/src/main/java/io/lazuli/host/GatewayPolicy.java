package io.lazuli.host;

import java.util.Map;

/**
 * What gateways do to the requests and answers of one role.
 *
 * @param canonicalHost to which its other hosts redirect, in the form of {@link Route#host}; empty for none
 * @param responseHeaders that replace those of every answer; an empty value removes the header
 * @param errorPage with {@code maintenancePage} a file in its package; empty for the gateway's own page
 */
public record GatewayPolicy(
        boolean compression, String canonicalHost, Map<String, String> responseHeaders, RequestLimits limits, String errorPage,
        String maintenancePage) {

    public static final GatewayPolicy NONE = new GatewayPolicy(false, "", Map.of(), RequestLimits.NONE, "", "");

    public GatewayPolicy {
        responseHeaders = Map.copyOf(responseHeaders);
    }
}
