package io.lazuli.packing.compose;

import com.typesafe.config.ConfigUtil;
import io.lazuli.packing.ConfText;
import io.lazuli.packing.PackageDraft;
import io.lazuli.packing.image.ImageLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A compose file of which everything can be honoured or ignored. */
public final class ComposeFile {

    static final String PROJECT_NAME = "COMPOSE_PROJECT_NAME";

    private static final int MAX_SERVICES = 100;
    private static final int MAX_NAME_CHARS = 63;
    /** It starts only at the first of several blanks, so it takes linear time. */
    private static final Pattern COMMA = Pattern.compile("(?:(?<!\\s)\\s++)?,\\s*+");
    private static final Pattern EXTENSION = Pattern.compile("(?i)\\.ya?ml$");
    private static final List<String> DEFAULT_NAMES = List.of("compose", "docker-compose");

    private final ComposeFolder folder;
    private final ComposeOptions options;
    private final Map<String, ComposeService> services = new LinkedHashMap<>();
    private final Map<String, ComposeBuild> builds = new TreeMap<>();
    private final Set<String> leftOut = new HashSet<>();
    private final ServiceGraph graph;
    private MountedFiles files;
    private PublicAddresses addresses;
    private Optional<String> name = Optional.empty();

    private ComposeFile(Path file, ComposeOptions options, DeployTarget target) {
        this.options = options;
        folder = new ComposeFolder(file, options.environment(), target);
        folder.diagnostics().attempt(() -> folder.readVariables(options.envFiles()));
        folder.diagnostics().attempt(() -> readTop(file));
        graph = new ServiceGraph(services, leftOut, folder.diagnostics());
        services.values().forEach(service -> folder.diagnostics().attempt(
                () -> service.decideRestart(addresses.isPublic(service.role()) || graph.isAwaitedAsHealthy(service))));
    }

    public static boolean isYaml(Path file) {
        return EXTENSION.matcher(file.toString()).find();
    }

    /** Reads the file and what it names beside it. Blocks. */
    public static ComposeFile read(Path file, ComposeOptions options, DeployTarget target) throws ComposeException {
        try {
            ComposeFile compose = new ComposeFile(file, options, target);
            compose.readBuilds(options.build());
            options.web().ifPresent(ports -> compose.folder.diagnostics().attempt(() -> ports.forEach(compose::checkPort)));
            compose.folder.diagnostics().throwIfRefused();
            compose.folder.budget().end();
            return compose;
        } catch (ReadingBudget.ExceededException e) {
            throw new ComposeException(List.of(file + ":1: " + e.getMessage()));
        }
    }

    private void readTop(Path file) {
        YamlValue top = YamlValue.parse(file, folder);
        folder.diagnostics().attempt(() -> readName(top));
        overrideFiles(file).forEach(other -> top.warn(other + " is ignored; to use it, " + UnsupportedKeys.FLATTEN));
        top.get("include").ifPresent(include -> include.refuse("cannot be honoured; " + UnsupportedKeys.FLATTEN));
        readServices(top);
        top.forEachKey(entry -> {
            switch (entry.key()) {
                case "name", "services", "volumes", "configs", "secrets", "include" -> { }
                case "version", "models" -> entry.ignore("");
                case "networks" -> entry.ignore(UnsupportedKeys.ONE_NETWORK);
                default -> entry.refuse("is no key of a compose file; indent it, or begin its name with x-");
            }
        });
    }

    /** With a file of a default name, Compose takes an override file of any of these names. */
    private static Stream<Path> overrideFiles(Path file) {
        String stem = EXTENSION.matcher(file.getFileName().toString()).replaceFirst("");
        return (DEFAULT_NAMES.contains(stem) ? DEFAULT_NAMES : List.of(stem)).stream()
                .flatMap(other -> Stream.of(other + ".override.yaml", other + ".override.yml")).map(file::resolveSibling)
                .filter(Files::exists);
    }

    private void readName(YamlValue top) {
        Optional<String> given = Optional.ofNullable(folder.variables().get(PROJECT_NAME)).filter(text -> !text.isEmpty())
                .or(() -> top.get("name").map(YamlValue::text)).filter(text -> !text.isEmpty());
        folder.variables().put(PROJECT_NAME, given.orElse(
                String.valueOf(folder.directory().getFileName()).toLowerCase(Locale.ROOT).replaceAll("[^\\w-]", "")));
        name = given.map(text -> plainName(text, top.get("name").orElse(top).line()));
    }

    private void readServices(YamlValue top) {
        YamlValue all = top.get("services").orElseThrow(() -> top.line().refusal("a compose file needs the key 'services'"));
        if (all.entries().size() > MAX_SERVICES) {
            throw all.refusal("has more than " + MAX_SERVICES + " entries; make several deployments of them");
        }
        files = new MountedFiles(folder, options.asVolumes(), top.line());
        readTemplate(top, withoutLeftOut(all));
        List<String> profiles = options.profiles().isEmpty()
                ? List.of(COMMA.split(folder.variables().getOrDefault("COMPOSE_PROFILES", ""))) : options.profiles();
        Set<String> off = new HashSet<>(leftOut);
        all.forEach(service -> {
            if (leftOut.contains(service.key())) {
                return;
            }
            List<String> own = service.get("profiles").stream().flatMap(list -> list.items().stream())
                    .map(YamlValue::text).toList();
            if (own.isEmpty() || profiles.contains("*") || !Collections.disjoint(own, profiles)) {
                services.put(service.key(), new ComposeService(service, new ServiceMounts(top, files)));
                service.get("image").filter(image -> PackageDraft.namesArchive(image.text())).ifPresent(files::leaveOutArchive);
            } else {
                off.add(service.key());
                service.ignore("it needs --profile " + own.getFirst());
            }
        });
        if (off.size() == all.entries().size()) {
            all.refuse("has none to deploy; add one, or turn one on with --profile");
        }
        services.values().forEach(service -> folder.diagnostics().attempt(service::complete));
        files.checkVolumes(top.line());
    }

    /** Returns those that have keys. */
    private List<YamlValue> withoutLeftOut(YamlValue all) {
        List<String> keys = all.entries().stream().map(YamlValue::key).toList();
        for (String given : options.without()) {
            keys.stream().filter(key -> (keys.contains(given) ? key : inPlainLetters(key)).equals(given)).findFirst()
                    .ifPresentOrElse(leftOut::add, () -> all.refuse("has no '" + given + "' that --without could leave out"));
        }
        return all.entries().stream().filter(service -> service.isMapping() && !leftOut.contains(service.key())).toList();
    }

    private void readTemplate(YamlValue top, List<YamlValue> all) {
        folder.useTemplate(DokployTemplate.find(top, all).or(() -> CoolifyTemplate.find(top, all)).orElse(Template.NONE));
        Set<String> roles = new HashSet<>();
        all.forEach(service -> folder.diagnostics().attempt(() -> roles.add(plainName(service.key(), service.line()))));
        addresses = new PublicAddresses(options.web().orElseGet(() -> DefaultPorts.of(top, roles)), roles, folder.target(),
                folder.deployment(), top);
        folder.template().define(addresses, files);
    }

    /** Services with the same {@code build} share its image. So do those that only name the tag which it gets. */
    private void readBuilds(boolean build) {
        Map<ComposeBuild, String> names = new HashMap<>();
        Map<String, String> byTag = new HashMap<>();
        services.values().forEach(service -> folder.diagnostics().attempt(() -> service.source().get("build").ifPresent(key -> {
            if (build) {
                String image = names.computeIfAbsent(ComposeBuild.read(key), any -> service.role());
                byTag.put(tag(service), image);
                service.useBuiltImage(image);
            } else if (service.image().isEmpty()) {
                key.refuse("is the only origin of this image; add 'image', or leave out --no-build");
            }
        })));
        services.values().forEach(service -> Optional.ofNullable(byTag.get(tag(service))).ifPresent(service::useBuiltImage));
        names.forEach((each, image) -> builds.put(image, each));
    }

    private String tag(ComposeService service) {
        return service.image().isEmpty() ? folder.variables().get(PROJECT_NAME) + "-" + service.source().key()
                : service.image().replaceFirst(":latest$", "");
    }

    /** The images to build, by the names in their {@link ImageLock#builtReference}. */
    public Map<String, ComposeBuild> builds() {
        return Collections.unmodifiableMap(builds);
    }

    /** The name of a role, volume or deployment for a name of the file: {@code my_db} gives {@code my-db}. */
    static String plainName(String given, SourceLine line) {
        String plain = inPlainLetters(given);
        if (plain.isEmpty() || plain.length() > MAX_NAME_CHARS) {
            throw line.refusal("'" + given + "' cannot be a name; use 1 to " + MAX_NAME_CHARS + " letters, digits and hyphens");
        }
        return plain;
    }

    private static String inPlainLetters(String given) {
        return given.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9-]", "-").replaceAll("^-+|(?<!-)-++$", "");
    }

    /** The name that the file or {@code COMPOSE_PROJECT_NAME} gives the deployment. */
    public Optional<String> name() {
        return name;
    }

    /** What is ignored or changed, each with its place. */
    public List<String> warnings() {
        return folder.diagnostics().warnings();
    }

    /** The roles that are no jobs, by the names of their services. */
    public Map<String, String> lastingRoles() {
        Map<String, String> roles = new TreeMap<>();
        services.values().stream().filter(service -> !graph.isJob(service))
                .forEach(service -> roles.put(service.source().key(), service.role()));
        return roles;
    }

    /** Adds a warning if {@code ports} has this number on the side of the host, and another inside. */
    private void checkPort(WebPort web) {
        Pattern outer = Pattern.compile("(?:.*:)?" + web.port() + ":(?!" + web.port() + "\\b)(\\d+)(?:/tcp)?");
        services.values().stream().filter(service -> service.role().equals(web.role()))
                .flatMap(service -> service.source().get("ports").stream()).flatMap(ports -> ports.items().stream())
                .filter(port -> !port.isMapping() && !port.isList()).forEach(port -> {
                    Matcher mapping = outer.matcher(port.template());
                    if (mapping.matches()) {
                        port.warn("--web needs the port inside, which here is " + mapping.group(1) + " and not " + web.port());
                    }
                });
    }

    /** The values of the {@code required-settings}, by role and key. */
    public Map<String, Map<String, String>> settings() {
        Map<String, Map<String, String>> settings = new TreeMap<>();
        services.values().forEach(service -> settings.put(service.role(), service.settings()));
        return settings;
    }

    /** The keys of the secret settings that hold generated variables, by role. */
    public Map<String, Set<String>> secretKeys() {
        Map<String, Set<String>> keys = new TreeMap<>();
        services.values().forEach(service -> keys.put(service.role(), service.secretKeys()));
        return keys;
    }

    /** The variables that need secrets, each after those of which it is made. */
    public List<GeneratedVariable> generatedVariables() {
        return folder.generated().needed(secretKeys().values().stream().flatMap(Set::stream).toList());
    }

    public PackageDraft files() {
        return files.draft();
    }

    /** Whether any role is public. */
    public boolean isPublic() {
        return lastingRoles().values().stream().anyMatch(addresses::isPublic);
    }

    /** It blocks, because it may ask the target for addresses. */
    public String serviceConf() {
        Map<String, String> roles = new TreeMap<>();
        services.values().forEach(service -> roles.put(service.role(), role(service)));
        Map<String, String> top = new TreeMap<>(Map.of("roles", ConfText.block(roles)));
        name.ifPresent(given -> top.put("name", ConfigUtil.quoteString(given)));
        return ConfText.entries(top);
    }

    private String role(ComposeService service) {
        Map<String, String> keys = new LinkedHashMap<>(Map.of("kind", graph.isJob(service) ? "job" : "worker"));
        if (!graph.isJob(service) && addresses.isPublic(service.role())) {
            keys.put("kind", "web");
            addresses.addTo(keys, service.role());
        }
        service.addTo(keys, graph.sharedVolumes());
        graph.addTo(keys, service);
        return ConfText.block(keys);
    }
}
