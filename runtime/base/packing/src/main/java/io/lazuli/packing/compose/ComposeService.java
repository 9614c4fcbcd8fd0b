package io.lazuli.packing.compose;

import com.typesafe.config.ConfigUtil;
import io.lazuli.packing.ConfText;
import io.lazuli.packing.PackageDraft;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.packing.image.ImageReference;
import java.nio.file.Files;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One service, as the keys of its role. What depends on other services is added by {@link ServiceGraph}. */
final class ComposeService {

    private static final long DEFAULT_STOP_MILLIS = 10_000;
    private static final long MAX_STOP_MILLIS = 600_000;
    private static final long MIN_MEMORY_MIB = 16;
    private static final long MIN_MILLICORES = 10;

    private final YamlValue source;
    private final String role;
    private final ServiceVariables variables = new ServiceVariables();
    private final ServiceMounts mounts;
    private final Map<String, String> keys = new TreeMap<>(Map.of("stop-timeout", ComposeUnits.duration(DEFAULT_STOP_MILLIS)));
    private final Map<String, String> resources = new TreeMap<>();
    private final Map<String, SourceLine> aliases = new TreeMap<>();
    private String image = "";
    private int replicas = 1;

    ComposeService(YamlValue source, ServiceMounts mounts) {
        this.source = source;
        this.role = ComposeFile.plainName(source.key(), source.line());
        this.mounts = mounts;
        addAlias(source.key(), source.line());
        source.forEachKey(this::read);
        source.get("env_file").ifPresent(all -> all.forEach(variables::readFile));
        source.get("tmpfs").ifPresent(all -> all.forEach(mounts::readTmpfs));
        if (Stream.of("image", "build", "extends", "provider").map(source::get).allMatch(Optional::isEmpty)) {
            source.refuse("needs the key 'image' or 'build'");
        }
    }

    private void read(YamlValue entry) {
        switch (entry.key()) {
            case "image" -> readImage(entry);
            case "command", "entrypoint" -> readCommand(entry);
            case "environment" -> variables.readEnvironment(entry);
            case "volumes" -> entry.forEach(mounts::readVolume);
            case "configs" -> entry.forEach(item -> mounts.readFile(item, "/"));
            case "secrets" -> entry.forEach(item -> mounts.readFile(item, "/run/secrets/"));
            case "healthcheck" -> ComposeHealth.read(entry, variables).ifPresent(check -> keys.put("health-check", check));
            case "container_name", "hostname" -> addAlias(entry.text(), entry.line());
            case "networks" -> readNetworks(entry);
            case "build", "depends_on", "links", "profiles", "restart", "env_file", "tmpfs", "exclude_from_hc" -> { }
            default -> readProcessKey(entry);
        }
    }

    private void readProcessKey(YamlValue entry) {
        switch (entry.key()) {
            case "user" -> putText("user", entry, "[^:\\s]+(:[^:\\s]+)?", "USER or USER:GROUP");
            case "working_dir" -> putText("working-directory", entry, "/.*", "an absolute path");
            case "stop_signal" -> putText("stop-signal", entry, "[\\w+-]+", "a signal such as SIGQUIT");
            case "stop_grace_period" -> readGracePeriod(entry);
            case "deploy" -> entry.forEachKey(this::readDeployKey);
            case "scale" -> replicas = ComposeUnits.count(entry);
            case "mem_limit", "cpus" -> readLimit(entry);
            default -> UnsupportedKeys.report(entry);
        }
    }

    private void readImage(YamlValue entry) {
        image = entry.text();
        try {
            if (!PackageDraft.namesArchive(image)) {
                ImageReference.parse(image);
            } else if (!Files.exists(entry.folder().resolve(image, entry.line()))) {
                throw entry.line().refusal(image + " does not exist; write it with 'docker save'");
            }
        } catch (ImageException e) {
            Set<String> missing = entry.interpolated().missing();
            throw entry.line().refusal(missing.isEmpty() ? e.getMessage()
                    : "the image needs " + String.join(" and ", missing) + "; set that in .env or in your shell");
        }
    }

    private void readCommand(YamlValue entry) {
        List<String> words = variables.command(entry);
        if (!words.isEmpty() || entry.key().equals("entrypoint")) {
            keys.put(entry.key(), ConfText.list(words));
        } else if (source.get("entrypoint").isEmpty()) {
            entry.ignore("it is empty; to drop the image's command, give 'entrypoint'");
        }
    }

    private void putText(String key, YamlValue entry, String regex, String form) {
        if (entry.folder().withoutGeneratedValue(entry.text(), entry.line()).matches(regex)) {
            keys.put(key, ConfigUtil.quoteString(entry.text()));
        } else if (!entry.text().isEmpty()) {
            throw entry.refusal("must be " + form + "; check that its variables are set");
        }
    }

    private void readGracePeriod(YamlValue entry) {
        long millis = ComposeUnits.millis(entry);
        if (millis > MAX_STOP_MILLIS) {
            throw entry.refusal("can be at most " + ComposeUnits.duration(MAX_STOP_MILLIS));
        }
        keys.put("stop-timeout", ComposeUnits.duration(millis));
    }

    private void readDeployKey(YamlValue entry) {
        switch (entry.key()) {
            case "replicas" -> replicas = ComposeUnits.count(entry);
            case "resources" -> {
                entry.ignoreAllBut("limits");
                entry.get("limits").ifPresent(limits -> limits.forEachKey(this::readLimit));
                entry.get("reservations").flatMap(reserved -> reserved.get("devices")).ifPresent(UnsupportedKeys::report);
            }
            case "restart_policy" -> entry.ignoreAllBut("condition");
            case "mode" -> {
                if (!entry.text().equals("replicated")) {
                    throw entry.refusal("can only be replicated; give the number with 'replicas'");
                }
            }
            default -> entry.ignore("");
        }
    }

    private void readLimit(YamlValue entry) {
        switch (entry.key()) {
            case "memory", "mem_limit" -> putLimit("memory", ComposeUnits.mebibytes(entry), MIN_MEMORY_MIB, "M");
            case "cpus" -> putLimit("cpu", ComposeUnits.millicores(entry), MIN_MILLICORES, "m");
            default -> entry.ignore("");
        }
    }

    /** An amount of 0 means no limit. */
    private void putLimit(String key, long amount, long least, String unit) {
        if (amount > 0) {
            resources.put(key, Math.max(amount, least) + unit);
        }
    }

    private void readNetworks(YamlValue networks) {
        if (networks.isMapping()) {
            networks.forEachKey(network -> {
                network.ignoreAllBut("aliases");
                network.get("aliases").ifPresent(names -> names.forEach(name -> addAlias(name.text(), name.line())));
                Stream.of("ipv4_address", "ipv6_address").flatMap(key -> network.get(key).stream())
                        .forEach(address -> address.refuse("cannot be honoured; remove it, and reach the service by its name"));
            });
        }
    }

    void addAlias(String name, SourceLine line) {
        if (source.folder().withoutGeneratedValue(name, line).matches("localhost|[0-9.]+") && !name.equals(role)) {
            source.folder().diagnostics().warn(line, "the name '" + name + "' is ignored");
        } else if (!name.isEmpty() && !name.equalsIgnoreCase(role)) {
            aliases.putIfAbsent(name.toLowerCase(Locale.ROOT), line);
        }
    }

    /** It comes once all services are read. */
    void complete() {
        mounts.decideBinds();
        variables.complete(source, mounts.inlineTexts());
    }

    /**
     * Decides whether an exit with 0 ends it until the next deploy. Coolify restarts all that is not meant to end.
     *
     * @param serves whether it is public, or awaited as healthy. Without a policy, such a one must come back
     */
    void decideRestart(boolean serves) {
        boolean mayFinish = source.get("deploy").flatMap(deploy -> deploy.get("restart_policy"))
                .flatMap(policy -> policy.get("condition")).or(() -> source.get("restart"))
                .map(policy -> !policy.text().matches("always|unless-stopped|any"))
                .orElseGet(() -> !serves && (!source.folder().template().hasCoolifySyntax()
                        || source.get("exclude_from_hc").filter(YamlValue::isTrue).isPresent()));
        if (mayFinish && source.folder().target().knowsComposeKeys()) {
            keys.put("restart", "on-failure");
        }
    }

    YamlValue source() {
        return source;
    }

    String role() {
        return role;
    }

    /** Empty if it has only {@code build}. */
    String image() {
        return image;
    }

    void useBuiltImage(String name) {
        image = ImageLock.builtReference(name);
    }

    int replicas() {
        return replicas;
    }

    Map<String, SourceLine> aliases() {
        return aliases;
    }

    Collection<ServiceMounts.Volume> volumes() {
        return mounts.volumes();
    }

    Map<String, String> settings() {
        return variables.settings();
    }

    Set<String> secretKeys() {
        return variables.secretKeys();
    }

    void addTo(Map<String, String> all, Set<String> sharedVolumes) {
        all.put("image", ConfigUtil.quoteString(image));
        if (replicas != 1) {
            all.put("instances", Integer.toString(replicas));
        }
        all.put("any-port", "true");
        if (!aliases.isEmpty()) {
            all.put("aliases", ConfText.list(aliases.keySet()));
        }
        all.putAll(keys);
        if (!resources.isEmpty()) {
            all.put("resources", ConfText.block(resources));
        }
        mounts.addTo(all, sharedVolumes);
        variables.addTo(all);
    }
}
