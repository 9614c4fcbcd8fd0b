package io.lazuli.spec.role;

/**
 * What a package can say of a web role from the format level {@code APPLICATIONS} on.
 *
 * @param healthTimeoutMillis how long one health check may take; 0 for the node's default
 * @param healthIntervalMillis the wait between two health checks; 0 for the node's default
 * @param healthStatuses those that pass a health check, as {@link HealthStatuses} writes them; empty for the default
 * @param cookieAffinity whether a cookie of the gateway keeps a browser with its instance
 * @param rawTarget whether the gateway passes path and query on as they came
 * @param war the WAR in the package that the servlet container runs, or {@link #WHOLE_PACKAGE}; empty for other roles
 * @param storedSessions whether the servlet container keeps its sessions in the cloud's storage
 * @param site the folder in the package that is served as a static site, or {@link #WHOLE_PACKAGE}; empty for other roles
 * @param fallback the file of the site that answers for pages that do not exist; empty if there is none
 * @param healthService the name for which gRPC's health check asks; empty for the whole server
 */
public record WebOptions(
        long healthTimeoutMillis, long healthIntervalMillis, String healthStatuses, boolean cookieAffinity, boolean rawTarget,
        String war, boolean storedSessions, String site, String fallback, HttpProtocol protocol, String healthService,
        GatewayPolicy policy) {

    public static final String WHOLE_PACKAGE = ".";
    /** Also of roles that are no web roles. Nodes of earlier versions can run those. */
    public static final WebOptions NONE = new WebOptions(0, 0, "", false, false, "", false, "", "");

    public WebOptions {
        // Older nodes send none.
        protocol = protocol == null ? HttpProtocol.HTTP1 : protocol;
        healthService = healthService == null ? "" : healthService;
        policy = policy == null ? GatewayPolicy.NONE : policy;
    }

    /** With HTTP/1.1 and without a policy. */
    public WebOptions(
            long healthTimeoutMillis, long healthIntervalMillis, String healthStatuses, boolean cookieAffinity, boolean rawTarget,
            String war, boolean storedSessions, String site, String fallback) {
        this(healthTimeoutMillis, healthIntervalMillis, healthStatuses, cookieAffinity, rawTarget, war, storedSessions, site,
                fallback, HttpProtocol.HTTP1, "", GatewayPolicy.NONE);
    }

    /** Whether it needs the format level {@code GATEWAY}. */
    public boolean hasGatewayKeys() {
        return protocol != HttpProtocol.HTTP1 || !policy.equals(GatewayPolicy.NONE);
    }

    public boolean runsWar() {
        return !war.isEmpty();
    }

    public boolean servesSite() {
        return !site.isEmpty();
    }
}
