package io.lazuli.builder.work;

import io.lazuli.host.network.OwnNetwork;
import io.lazuli.kernel.HostPort;
import io.lazuli.packing.recipe.PackageMirror;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a build uses the owner's package mirrors.
 *
 * @param addresses its network has a way to these
 * @param secrets the passwords in the variables
 */
public record MirrorAccess(Map<String, String> variables, Collection<URI> addresses, Collection<String> secrets) {

    public static final MirrorAccess NONE = new MirrorAccess(Map.of(), List.of(), List.of());

    /** @param mirrors their URLs may have a user and a password */
    public static MirrorAccess of(Map<PackageMirror, URI> mirrors) {
        Map<String, String> variables = new TreeMap<>();
        mirrors.forEach((kind, url) -> variables.putAll(kind.variables(url)));
        return new MirrorAccess(variables,
                mirrors.values().stream().map(url -> URI.create(url.getScheme().toLowerCase(Locale.ROOT) + "://"
                        + url.getRawAuthority().replaceFirst(".*@", ""))).toList(),
                mirrors.values().stream().filter(url -> url.getUserInfo() != null).flatMap(MirrorAccess::secretsIn).toList());
    }

    /** In all forms that the variables have. A user without a password is a token. */
    private static Stream<String> secretsIn(URI url) {
        String password = url.getUserInfo().replaceFirst("^[^:]*:(?=.)", "");
        return Stream.of(password, url.getRawUserInfo().replaceFirst("^[^:]*:(?=.)", ""),
                password.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;"),
                Base64.getEncoder().encodeToString(url.getUserInfo().getBytes(StandardCharsets.UTF_8)));
    }

    Set<HostPort> endpoints() {
        return addresses.stream().flatMap(address -> OwnNetwork.endpointsIn(address.toString()).limit(1))
                .collect(Collectors.toSet());
    }

    @Override
    public String toString() {
        return "MirrorAccess" + addresses;
    }
}
