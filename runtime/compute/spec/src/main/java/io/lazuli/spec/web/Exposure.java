package io.lazuli.spec.web;

import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import java.util.List;

/**
 * What a role or one of its instances serves, and to whom.
 *
 * @param project that it belongs to, if it has its own network; empty on the shared network
 * @param http false if it has only TCP ports
 * @param anyPort with {@code aliases} as in its {@link ImageOptions}
 */
public record Exposure(String project, boolean http, NetworkOptions options, boolean anyPort, List<String> aliases) {

    /** Of a web role on the shared network. */
    public static final Exposure SHARED = new Exposure("", true, NetworkOptions.NONE);

    public Exposure {
        // Older nodes send none.
        aliases = aliases == null ? List.of() : List.copyOf(aliases);
    }

    public Exposure(String project, boolean http, NetworkOptions options) {
        this(project, http, options, false, List.of());
    }

    public static Exposure of(Tenancy tenancy, RoleKind kind, RoleOptions role) {
        return new Exposure(tenancy.network() || role.hasImage() ? tenancy.project() : "", role.servesHttp(kind), role.network(),
                role.image().anyPort(), role.image().aliases());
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
