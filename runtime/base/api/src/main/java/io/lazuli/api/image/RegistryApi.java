package io.lazuli.api.image;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.Permission;
import java.util.List;

/** The registries that the cloud's owner has listed. Pulls of all projects may reach them. */
public final class RegistryApi {

    public static final int MAX_CA_CHARS = 16 << 10;

    public static final Endpoint<Empty, Registries> LIST = Endpoint.get(
            "/registries", Permission.READ, Empty.class, Registries.class, "Shows the listed registries and mirrors");
    public static final Endpoint<Add, Registries> ADD = Endpoint.put(
            "/registries/{address}", Permission.OWN, Add.class, Registries.class,
            "Lets all projects pull from HOST or HOST:PORT, or replaces its entry");
    public static final Endpoint<Remove, Registries> REMOVE = Endpoint.delete(
            "/registries/{address}", Permission.OWN, Remove.class, Registries.class, "Takes a registry off the list")
            .answering(200);

    private RegistryApi() {}

    /**
     * @param http whether it speaks plain HTTP, and not HTTPS
     * @param ca the only roots that are trusted for it, as PEM; empty for the usual ones
     * @param mirrorOf each {@code REGISTRY}, or {@code REGISTRY=PATH} if it has that registry's repositories below a path
     */
    public record Options(boolean http, String ca, List<String> mirrorOf) {}

    public record Add(@InPath String address, @InBody("How it is reached, and what it mirrors") Options body) {}

    public record Remove(@InPath String address) {}

    public record Registry(String address, Options options) {}

    /** @param registries in the order in which mirrors are asked */
    public record Registries(List<Registry> registries) {}
}
