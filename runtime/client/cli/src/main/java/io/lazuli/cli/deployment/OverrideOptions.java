package io.lazuli.cli.deployment;

import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that set values instead of a package's, or take that back. */
final class OverrideOptions {

    private static final String SETTINGS = "settings.";
    private static final Set<String> PROPERTIES = Set.of("instances", "memory", "routes");
    private static final Pattern KEY = Pattern.compile("([^.=]+)\\.([^=]+)");
    private static final Pattern ASSIGNMENT = Pattern.compile(KEY + "=(.*)", Pattern.DOTALL);

    @Option(names = "--count", paramLabel = "ROLE=N", description = "Number of instances of a role; may be repeated.")
    private List<String> counts = List.of();

    @Option(names = "--set", paramLabel = "[ROLE.]KEY=VALUE",
            description = "Value for a setting of one role, or of all; may be repeated.")
    private List<String> settings = List.of();

    @Mixin
    private SettingOptions sources;

    @Option(names = "--route", paramLabel = "[ROLE=]HOST/PREFIX", description = "A host name, a path prefix or both for a web "
            + "role (default role: web), instead of the routes in the package; may be repeated.")
    private List<String> routes = List.of();

    @Option(names = "--memory", paramLabel = "ROLE=SIZE", description = "Heap of a role's JVMs, such as web=1G; may be repeated.")
    private List<String> memories = List.of();

    @Mixin
    private KeyOptions keys;

    @Option(names = "--unset", paramLabel = "[ROLE.]KEY", description = "Return to the package's value; may be repeated.")
    private List<String> unset = List.of();

    @Option(names = "--reset", description = "Return to the package's values wherever this command sets no others.")
    private boolean reset;

    /** @param admin is asked only if keys are set */
    Overrides read(Console console, Supplier<AdminClient> admin) {
        Overrides all = new Overrides(reset);
        keys.addTo(all, admin);
        sources.addTo(all, console);
        Counts.parse(counts).forEach((role, count) -> all.counts().add(role + "=" + count));
        settings.forEach(setting -> all.settings().add(assignment(setting).group()));
        all.routes().addAll(routesWithRoles());
        all.memory().addAll(memories);
        unset.forEach(key -> addUnset(all, key));
        return all;
    }

    private List<String> routesWithRoles() {
        return routes.stream().map(route -> route.contains("=") ? route : "web=" + route).toList();
    }

    /** The routes that the command gives to this role. */
    List<String> routesOf(String role) {
        return routesWithRoles().stream().filter(route -> route.startsWith(role + "="))
                .map(route -> route.substring(role.length() + 1)).toList();
    }

    boolean takesBackRoutesOf(String role) {
        return reset || unset.contains(role + ".routes");
    }

    List<SettingWarnings.Key> settingKeys() {
        return settings.stream().map(OverrideOptions::assignment)
                .map(setting -> new SettingWarnings.Key(setting.group(1), setting.group(2))).toList();
    }

    /** The settings among the arguments of {@code lazuli set}. */
    static List<SettingWarnings.Key> settingKeys(List<String> assignments) {
        return assignments.stream().map(OverrideOptions::assignment).filter(set -> !PROPERTIES.contains(set.group(2)))
                .map(set -> new SettingWarnings.Key(
                        set.group(1), property(set.group(1), set.group(2)).substring(SETTINGS.length()))).toList();
    }

    List<Path> takeEnvFiles() {
        return sources.takeEnvFiles();
    }

    boolean setsMemory() {
        return !memories.isEmpty();
    }

    /** An argument of {@code lazuli set}. */
    static void addAssignment(Overrides all, String text) {
        Matcher assignment = assignment(text);
        String role = assignment.group(1);
        String property = property(role, assignment.group(2));
        String value = assignment.group(3);
        switch (property) {
            case "instances" -> all.counts().add(role + "=" + value);
            case "memory" -> all.memory().add(role + "=" + value);
            case "routes" -> Stream.of(value.split(",", -1)).forEach(route -> all.routes().add(role + "=" + route.strip()));
            default -> all.settings().add(role + "." + property.substring(SETTINGS.length()) + "=" + value);
        }
    }

    static void addUnset(Overrides all, String text) {
        Matcher key = KEY.matcher(withRole(text));
        if (!key.matches()) {
            throw new CliException("'" + text + "' is not a key: write ROLE.KEY");
        }
        all.unset().add(key.group(1) + "." + property(key.group(1), key.group(2)));
    }

    /** A key without a dot is one of all roles. */
    static String withRole(String text) {
        return text.split("=", 2)[0].contains(".") ? text : Overrides.ALL_ROLES + "." + text;
    }

    private static String property(String role, String key) {
        if (role.equals(Overrides.ALL_ROLES) && PROPERTIES.contains(key)) {
            throw new CliException("'" + key + "' belongs to a role: write ROLE." + key);
        }
        return PROPERTIES.contains(key) || key.startsWith(SETTINGS) ? key : SETTINGS + key;
    }

    private static Matcher assignment(String text) {
        Matcher assignment = ASSIGNMENT.matcher(withRole(text));
        if (!assignment.matches()) {
            throw new CliException("'" + text + "' is not a setting: write ROLE.KEY=VALUE");
        }
        return assignment;
    }
}
