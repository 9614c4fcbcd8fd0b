package io.lazuli.host;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code ROLE.DEPLOYMENT.internal}, with an index before it for one instance. */
public record PrivateName(String deployment, String role, OptionalInt index) {

    private static final Pattern FULL = Pattern.compile("(?:(0|[1-9][0-9]{0,3})\\.)?([\\w-]+)\\.([\\w-]+)\\.internal");

    /**
     * Also reads a bare role, for clients that know no search list.
     *
     * @param name in lower case
     */
    public static Optional<PrivateName> parse(String name, String ownDeployment) {
        return Optional.of(FULL.matcher(name.contains(".") ? name : name + "." + domainOf(ownDeployment)))
                .filter(Matcher::matches)
                .map(parts -> new PrivateName(parts.group(3), parts.group(2),
                        parts.group(1) == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(parts.group(1)))));
    }

    public static String of(String deployment, String role) {
        return role + "." + domainOf(deployment);
    }

    public static String domainOf(String deployment) {
        return deployment + ".internal";
    }

    @Override
    public String toString() {
        return (index.isPresent() ? index.getAsInt() + "." : "") + of(deployment, role);
    }
}
