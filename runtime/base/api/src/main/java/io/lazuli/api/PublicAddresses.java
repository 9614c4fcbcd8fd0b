package io.lazuli.api;

import java.util.Map;
import java.util.Optional;

/**
 * Where people and outside clients reach a cloud with standard ports. They need DNS, so nodes and commands never connect there.
 *
 * @param urls by the names of the services; those of storage have {@link #ACCOUNT}
 */
public record PublicAddresses(Map<String, String> urls) {

    public static final PublicAddresses NONE = new PublicAddresses(Map.of());
    /** Stands for the name of an account. */
    public static final String ACCOUNT = "{account}";

    /** The service is {@code blob}, {@code queue}, {@code table} or {@code web}. */
    public Optional<String> ofAccount(String service, String account) {
        return Optional.ofNullable(urls.get(service)).map(url -> url.replace(ACCOUNT, account));
    }
}
