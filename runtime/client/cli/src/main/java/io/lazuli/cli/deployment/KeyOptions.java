package io.lazuli.cli.deployment;

import io.lazuli.api.Name;
import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.terminal.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that set keys of {@code service.conf} by hand, for packages that have none or another value. */
public final class KeyOptions {

    private static final String DEFAULT_ROLE = "web";
    private static final Pattern WITH_ROLE = Pattern.compile("(?:" + Name.ROLE.pattern() + ")=.*", Pattern.DOTALL);
    private static final Pattern BINDING =
            Pattern.compile(Name.DATABASE.pattern() + "=" + Name.DATABASE.pattern() + "(\\." + Name.LOGIN.pattern() + ")?");
    private static final String OF_DATABASE = Overrides.ALL_ROLES + ".database.";
    /** Not {@code scale.queue} and {@code scale.time-zone}: these are also keys of a role whose name is {@code scale}. */
    private static final Pattern OF_BLOCK =
            Pattern.compile("scale\\.(min|max|[a-z]+-per-instance|cpu-percent|timetable|shrink-after)|resources\\.(memory|cpu)"
                    + "|response-headers\\..*");

    @Option(names = "--health", paramLabel = "[ROLE=]PATH", description = "The path of a web role's health check.")
    private List<String> health = List.of();

    @Option(names = "--affinity", paramLabel = "[ROLE=]cookie|none", description = "Whether a browser stays with its instance.")
    private List<String> affinity = List.of();

    @Option(names = "--sessions", paramLabel = "[ROLE=]memory|stored", description = "Where a WAR keeps its sessions.")
    private List<String> sessions = List.of();

    @Option(names = "--fallback", paramLabel = "[ROLE=]FILE",
            description = "The file of a static site that answers for unknown pages.")
    private List<String> fallback = List.of();

    @Option(names = "--identity", paramLabel = "[ROLE=]on|off",
            description = "Whether a role gets the deployment's identity in place of a key.")
    private List<String> identity = List.of();

    @Option(names = "--sign-in", paramLabel = "[ROLE=]MODE",
            description = "Whether the users of a web role sign in: required, optional or off.")
    private List<String> signIn = List.of();

    @Option(names = "--private",
            description = "Let only its project reach the role web. For another role, write --key ROLE.private=true.")
    private boolean isPrivate;

    @Option(names = "--database", paramLabel = "NAME=DATABASE",
            description = "Lead a name of the key databases to another database, such as shop=shop-before, or to a login, "
                    + "such as shop=shop.app; may be repeated.")
    private List<String> databases = List.of();

    @Option(names = "--volume", paramLabel = "VOLUME",
            description = "Give each instance a directory that lasts: PATH, or [ROLE.]NAME[=PATH][,size=10G][,shared][,ro] "
                    + "(default role: each program). With 'shared' they all mount the same one; may be repeated.")
    private List<String> volumes = List.of();

    @Option(names = "--no-volume", paramLabel = "[ROLE.]NAME",
            description = "Run without this volume. Its files are kept; may be repeated.")
    private List<String> removedVolumes = List.of();

    @Option(names = "--durable",
            description = "Hold the answers of the role web to writes until its volumes are stored, and fail over without a "
                    + "person. For another role, write --key ROLE.durable=on.")
    private boolean durable;

    @Option(names = "--key", paramLabel = "[ROLE.]KEY=VALUE",
            description = "Any other key of service.conf, such as start-timeout=10m (default role: web) or databases=shop; "
                    + "may be repeated.")
    private List<String> keys = List.of();

    @Option(names = "--unset-key", paramLabel = "[ROLE.]KEY", description = "Return to the package's key; may be repeated.")
    private List<String> unset = List.of();

    boolean isEmpty() {
        return assignments().isEmpty() && unset.isEmpty();
    }

    void addTo(Overrides all, Supplier<AdminClient> admin) {
        all.keys().addAll(assignments());
        unset.forEach(key -> all.unset().add(withRole(key).replaceFirst("\\.(keys\\.)?", ".keys.")));
        if (all.keys().stream().anyMatch(key -> key.startsWith(".volumes.", key.indexOf('.')))) {
            requireVolumes(admin.get());
        } else if (!all.keys().isEmpty()) {
            requireSupport(admin.get());
        }
    }

    /** The same keys as arguments of {@code deploy}. It has none to unset, because that can be done only once. */
    public List<String> arguments() {
        return assignments().stream().map(key -> "--key=" + key).toList();
    }

    static void requireVolumes(AdminClient admin) {
        if (!requireSupport(admin).contains("volumes.NAME")) {
            throw new CliException("the cloud's version of Lazuli has no volumes; upgrade it first");
        }
    }

    /** Returns the keys that can be set. A node of an earlier release would ignore all of them. */
    private static List<String> requireSupport(AdminClient admin) {
        return Lookup.ifSupported(() -> admin.call(ConfigApi.KEYS)).orElseThrow(KeyOptions::unsupported).keys();
    }

    static CliException unsupported() {
        return new CliException("the cloud's version of Lazuli cannot set keys by hand; upgrade it first");
    }

    /** Each is {@code role.key=value}. */
    private List<String> assignments() {
        List<String> all = new ArrayList<>();
        for (String key : keys) {
            if (key.indexOf('=') < 1) {
                throw new CliException("'" + key + "' has no value: write --key [ROLE.]KEY=VALUE");
            }
            all.add(withRole(key));
        }
        for (String binding : databases) {
            if (!BINDING.matcher(binding).matches()) {
                throw new CliException("write --database NAME=DATABASE with two names of databases, such as shop=shop-before, "
                        + "or with a login, such as shop=shop.app, not '" + binding
                        + "'; --key databases=NAME gives the roles a database");
            }
            all.add(OF_DATABASE + binding);
        }
        Stream.of(of("health", health), of("affinity", affinity), of("sessions", sessions), of("fallback", fallback),
                of("identity", identity), of("sign-in", signIn)).forEach(all::addAll);
        all.addAll(VolumeFlags.keys(volumes, removedVolumes, System.getProperty("user.home", "")));
        if (durable) {
            all.add(DEFAULT_ROLE + ".durable=on");
        }
        if (isPrivate) {
            all.add(DEFAULT_ROLE + ".private=true");
        }
        return all;
    }

    private static List<String> of(String key, List<String> values) {
        return values.stream().map(value -> WITH_ROLE.matcher(value).matches()
                ? value.replaceFirst("=", "." + key + "=") : DEFAULT_ROLE + "." + key + "=" + value).toList();
    }

    private static String withRole(String text) {
        String key = text.split("=", 2)[0].strip();
        if (key.equals("databases") || key.matches("volumes\\.[^.]+\\.(path|size|shared|read-only)")) {
            return Overrides.ALL_ROLES + "." + text;
        }
        return key.contains(".") && !OF_BLOCK.matcher(key).matches() ? text : DEFAULT_ROLE + "." + text;
    }
}
