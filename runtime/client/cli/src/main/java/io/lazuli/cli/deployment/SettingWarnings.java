package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.Accepted;
import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.Deployed;
import io.lazuli.api.fabric.PackageApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.kernel.config.Spelling;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Warns of settings that a package does not declare. They are set all the same, because a role may read any setting. A role
 * that declares none may have no place to do so, and gets a warning only for a name that looks like a key of its role.
 */
final class SettingWarnings {

    /** What is no setting, with the option of {@code deploy} that changes it. */
    private static final Map<String, String> PROPERTIES =
            Map.of("instances", "--count", "memory", "--memory", "routes", "--route");

    /** An executable jar has no place to declare the variables of its environment. */
    private static final Pattern VARIABLE = Pattern.compile("[A-Z][A-Z0-9_]*");

    /** The web role of a package.json, or of a Procfile beside a Dockerfile, has these although nobody has declared them. */
    private static final Set<String> GENERATED = Set.of("npm_package_name", "npm_package_version", "HOST");

    /** The cloud reads these itself, and says if they do not apply. */
    private static final Pattern OF_JAVA = Pattern.compile("(JAVA|CATALINA)_OPTS|(JAVA_TOOL|JDK_JAVA|_JAVA)_OPTIONS");
    private static final Pattern LIKE_A_ROLE_KEY = Pattern.compile("((scale|resources)\\.)?[a-z]+(-[a-z]+)*");

    private SettingWarnings() {}

    /** A setting of a role. */
    record Key(String role, String name) {}

    /** Prints what the cloud has warned of when it took a change. */
    static void print(Console console, Deployed answer) {
        if (answer instanceof Accepted accepted && accepted.warnings() != null) {
            // The first version is expected to begin with an empty database.
            accepted.warnings().forEach(warning -> console.note(
                    accepted.version() == 1 && warning.endsWith(Accepted.CREATED_DATABASE)
                            ? "Created " + warning.replace(Accepted.CREATED_DATABASE, ".") : "lazuli: warning: " + warning));
        }
    }

    /** Says nothing if the cloud cannot tell what the package declares. */
    static void print(AdminClient admin, Console console, Supplier<String> packageDigest, List<Key> keys) {
        if (keys.isEmpty()) {
            return;
        }
        PackageApi.DeclaredSettings packaged;
        try {
            packaged = admin.call(PackageApi.SETTINGS, new PackageApi.OfPackage(packageDigest.get()));
        } catch (AdminException | CliException unknown) {
            return;
        }
        keys.stream().distinct().flatMap(key -> of(key, packaged, () -> hint(admin, key)).stream())
                .forEach(warning -> console.note("lazuli: warning: " + warning));
    }

    /** For a setting that is named like a key of {@code service.conf}. */
    private static String hint(AdminClient admin, Key key) {
        if (key.name().equals("databases")) {
            return "; to give the roles a database, use '--key databases=NAME'";
        }
        try {
            if (!LIKE_A_ROLE_KEY.matcher(key.name()).matches() || PROPERTIES.containsKey(key.name())) {
                return "";
            }
            List<String> settable = admin.call(ConfigApi.KEYS).keys();
            Optional<String> meant = settable.contains(key.name()) ? Optional.of(key.name())
                    : key.name().contains(".") ? Spelling.nearest(key.name(), settable) : Optional.empty();
            return meant.map(name -> "; to change the role's key" + (name.equals(key.name()) ? " of that name" : "")
                    + ", use '--key " + (key.role().equals(Overrides.ALL_ROLES) ? "ROLE" : key.role()) + "." + name + "=VALUE'")
                    .orElse("");
        } catch (AdminException | CliException earlierVersion) {
            return "";
        }
    }

    /** @param keyHint may ask the cloud */
    static Optional<String> of(Key key, PackageApi.DeclaredSettings packaged, Supplier<String> keyHint) {
        boolean ofAll = key.role().equals(Overrides.ALL_ROLES);
        List<String> roles = packaged.roles().keySet().stream().filter(role -> ofAll || role.equals(key.role())).toList();
        List<String> known = roles.stream().flatMap(role -> packaged.roles().get(role).stream()).distinct().sorted().toList();
        if (roles.isEmpty() || known.contains(key.name()) || OF_JAVA.matcher(key.name()).matches()) {
            return Optional.empty();
        }
        List<String> declared = GENERATED.containsAll(known) ? List.of() : known;
        if (declared.isEmpty() && VARIABLE.matcher(key.name()).matches()) {
            return Optional.empty();
        }
        String ofRole = ofAll ? "" : " for role '" + key.role() + "'";
        Optional<String> propertyHint = Spelling.nearest(key.name(), PROPERTIES.keySet())
                .map(property -> "; to change the role's " + property + ", use 'deploy " + PROPERTIES.get(property)
                        + "' or 'set NAME " + (ofAll ? "ROLE" : key.role()) + "." + property + "=VALUE'");
        if (declared.isEmpty()) {
            return Optional.of(propertyHint.orElse("") + keyHint.get()).filter(hints -> !hints.isEmpty())
                    .map(hints -> "'" + key.name() + "' is stored as an ordinary setting" + ofRole + hints);
        }
        Optional<String> meant = Spelling.nearest(key.name(), declared);
        return Optional.of("the package declares no setting '" + key.name() + "'" + ofRole + "; it is set all the same"
                + (meant.isPresent() ? Spelling.hint(meant) : propertyHint.orElse(
                        (ofAll ? "; its roles declare " : "; the role declares ") + String.join(", ", declared)))
                + keyHint.get());
    }
}
