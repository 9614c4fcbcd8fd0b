package io.lazuli.fabric;

import io.lazuli.fabric.api.Overrides;
import io.lazuli.kernel.config.Secrets;
import io.lazuli.kernel.config.ShellQuoting;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names the roles that an update removes, each with the {@code lazuli set} that gives it its overrides again. Pure. */
final class RemovedRoles {

    /** The command line prints these as spaces. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}&&[^\n]]");
    /** As the name of a setting, {@code set} would take these for something else. So it might any name with a dot. */
    private static final Set<String> PROPERTIES = Set.of(Overrides.INSTANCES, Overrides.MEMORY, Overrides.ROUTES);

    private final List<String> arguments = new ArrayList<>();
    /** The arguments whose values are not printed. */
    private final List<String> withheld = new ArrayList<>();

    private RemovedRoles(String role, RoleKind kind, Overrides own) {
        // A web role is scaled to 0 in order to remove it. Whoever brings it back wants its site.
        own.counts().values().stream().filter(count -> count > 0 || kind != RoleKind.WEB)
                .forEach(count -> arguments.add(Overrides.key(role, Overrides.INSTANCES) + "=" + count));
        own.memoryMib().values().forEach(mib -> arguments.add(Overrides.key(role, Overrides.MEMORY) + "=" + mib + "M"));
        String routes = Overrides.key(role, Overrides.ROUTES);
        if (own.values().containsKey(routes)) {
            add("", routes, own.values().get(routes), false);
        }
        own.settings().getOrDefault(role, Map.of()).forEach((name, value) -> add("",
                Overrides.key(role, PROPERTIES.contains(name) || name.contains(".") ? Overrides.SETTINGS + name : name), value,
                !value.isEmpty() && Secrets.isSecret(name, value)));
        own.secrets().getOrDefault(role, Map.of())
                .forEach((name, secret) -> add("--secret ", Overrides.key(role, name), secret.name(), false));
        // The cloud strips the value of a key, unless it is in double quotes.
        own.keys().getOrDefault(role, Map.of()).forEach((key, value) -> add("--key ", Overrides.key(role, key),
                value.equals(value.strip()) ? value : '"' + value + '"', Secrets.isSecret("", value)));
    }

    /**
     * One warning for each role or endpoint that only {@code before} has. Its command stands on a line of its own, at the end.
     *
     * @param overrides of the version before
     */
    static List<String> warnings(String deployment, List<RoleSpec> before, Overrides overrides, List<RoleSpec> after) {
        Stream<String> ofRoles = before.stream().filter(role -> after.stream().noneMatch(next -> next.name().equals(role.name())))
                .map(role -> of(role.name(), role.kind(), overrides).warning(deployment, "role", role.name()));
        List<String> kept = Stream.concat(after.stream().map(RoleSpec::name), endpoints(after)).toList();
        return Stream.concat(ofRoles, endpoints(before).filter(name -> !kept.contains(name))
                .map(name -> of(name, RoleKind.WEB, overrides).warning(deployment, "endpoint", name))).toList();
    }

    private static RemovedRoles of(String name, RoleKind kind, Overrides all) {
        return new RemovedRoles(name, kind, all.filter((owner, key) -> owner.equals(name)));
    }

    private static Stream<String> endpoints(List<RoleSpec> roles) {
        return roles.stream().flatMap(role -> role.options().network().endpointNames().stream());
    }

    private void add(String flag, String key, String value, boolean secret) {
        if (secret || UNPRINTABLE.matcher(value).find()) {
            withheld.add(flag + key);
        } else {
            arguments.add(flag + ShellQuoting.quoteIfNeeded(key + "=" + value));
        }
    }

    private String warning(String deployment, String noun, String name) {
        String text = "this update removes the " + noun + " '" + name + "'";
        if (arguments.isEmpty() && withheld.isEmpty()) {
            return text;
        }
        text += " and the values that were set for it by hand.";
        if (!withheld.isEmpty()) {
            text += " Those that look like secrets or cannot be printed are left out: " + String.join(", ", withheld) + ".";
        }
        return arguments.isEmpty() ? text : text + " When the " + noun + " is back, this command sets "
                + (withheld.isEmpty() ? "them" : "the others") + " again:\n  lazuli set " + deployment + " "
                + String.join(" ", arguments);
    }
}
