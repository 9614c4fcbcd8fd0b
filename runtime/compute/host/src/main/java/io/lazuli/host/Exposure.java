package io.lazuli.host;

/**
 * What a role or one of its instances serves, and to whom.
 *
 * @param project in whose own network it runs; empty on the shared network
 * @param http false if it has only TCP ports
 */
public record Exposure(String project, boolean http, NetworkOptions options) {

    /** Of a web role on the shared network. */
    public static final Exposure SHARED = new Exposure("", true, NetworkOptions.NONE);

    public static Exposure of(Tenancy tenancy, RoleKind kind, RoleOptions role) {
        return new Exposure(tenancy.network() ? tenancy.project() : "", role.servesHttp(kind), role.network());
    }

    /** Older nodes send none. */
    static Exposure orShared(Exposure sent) {
        return sent == null ? SHARED : sent;
    }

    public boolean hasOwnNetwork() {
        return !project.isEmpty();
    }

    /** Whether it has host names at the gateway. */
    public boolean isRouted() {
        return http && !options.isPrivate();
    }
}
