package io.lazuli.packing.compose;

import static io.lazuli.kernel.HostPort.MAX_PORT;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A compose file with the {@code template.toml} of Dokploy beside it. */
final class DokployTemplate implements Template {

    private static final String FILE = "template.toml";
    /** The setting by which later deploys know that the deployment has the values of its template. */
    private static final String MARK = "COMPOSE_TEMPLATE";
    /** A shell has these for itself, so they are no values for the template. */
    private static final Set<String> OF_SHELL = Set.of("EDITOR", "HOME", "HOSTNAME", "LANG", "LANGUAGE", "LC_ALL", "LOGNAME",
            "MAIL", "NAME", "PATH", "PWD", "SHELL", "TERM", "TMPDIR", "USER", "USERNAME");
    private static final Pattern ASSIGNMENT = Pattern.compile("\\s*+(?:export\\h++)?([\\w.-]++)\\h*+=(.*+)", Pattern.DOTALL);
    private static final Pattern QUOTED = Pattern.compile("([\"'`])(.*)\\1\\h*+(?:#.*+)?", Pattern.DOTALL);
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{[A-Za-z_]\\w*+(?::?[-+?][^{}]*+)?}");
    private static final Pattern URL_OF_DOMAIN = Pattern.compile("(?:\\w++://)?" + DokployVariables.DOMAIN_MARK + "/?");
    private static final Pattern CONFIG = Pattern.compile("(?m)^\\h*+\\[{0,2}config[].]");
    private static final int MAX_DOMAINS = 200;
    private static final int MAX_MOUNTS = 1_000;

    private final ComposeFolder folder;
    private final SourceLine line;
    private final boolean runsWithoutTemplate;
    private final DokployVariables variables;
    /** The texts of these three have references and marks. The address of a port is its host. */
    private final Map<String, String> env = new LinkedHashMap<>();
    private final Map<String, String> mounts = new LinkedHashMap<>();
    private final List<WebPort> ports = new ArrayList<>();
    private final Map<String, String> givenDomains = new HashMap<>();
    private final RealAddresses realAddresses = new RealAddresses();

    private DokployTemplate(JsonNode toml, List<YamlValue> services, ComposeFolder folder, SourceLine line) {
        this.folder = folder;
        this.line = line;
        this.runsWithoutTemplate = !folder.target().roles().isEmpty() && !folder.target().hasSetting(MARK);
        Map<String, String> definitions = new HashMap<>();
        toml.path("variables").forEachEntry((name, value) -> definitions.put(name, text(value)));
        // A single generator or domain gets its given value later, so that it stays a secret or becomes a route.
        definitions.replaceAll((name, text) -> given(name).filter(any -> !text.matches("\\$\\{[^}]++}")).orElse(text));
        this.variables = new DokployVariables(definitions, folder, line);
        JsonNode config = toml.path("config");
        if (config.path("domains").size() > MAX_DOMAINS || config.path("mounts").size() > MAX_MOUNTS) {
            throw line.refusal("a template can have " + MAX_DOMAINS + " domains and " + MAX_MOUNTS + " mounts");
        }
        readEnv(config.path("env"));
        // Its database has the names that the defaults of the compose file gave it.
        if (runsWithoutTemplate && env.values().removeIf(text -> folder.generated().keysIn(text).isEmpty())) {
            folder.diagnostics().warn(line, "the deployment was made without this file, so it gets only the generated values of "
                    + "config.env; set others in .env");
        }
        config.path("mounts").forEach(this::readMount);
        config.path("domains").forEach(domain -> readDomain(domain, services));
    }

    static Optional<Template> find(YamlValue top, List<YamlValue> services) {
        Path file = top.folder().resolve(FILE, top.line());
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        SourceLine first = new SourceLine(file.toString(), 1);
        String text = ComposeFolder.read(file, first);
        // Other tools have a file of this name too.
        if (!CONFIG.matcher(text).find()) {
            return Optional.empty();
        }
        if (!top.folder().target().knowsComposeKeys() && !top.folder().text().contains(MountedFiles.TEMPLATE_FOLDER)) {
            top.warn(file + " is ignored until the cloud is upgraded");
            return Optional.empty();
        }
        try {
            return Optional.of(new DokployTemplate(new TomlMapper().readTree(text), services, top.folder(), first));
        } catch (JsonProcessingException e) {
            int number = Optional.ofNullable(e.getLocation()).map(JsonLocation::getLineNr).orElse(1);
            throw new SourceLine(file.toString(), Math.max(number, 1))
                    .refusal("this is not valid TOML: " + e.getOriginalMessage());
        }
    }

    private String text(JsonNode value) {
        if (value.asText().indexOf(0) >= 0) {
            throw line.refusal("a text has the character NUL");
        }
        return value.asText();
    }

    private Optional<String> given(String name) {
        return Optional.ofNullable(folder.variables().get(name))
                .filter(any -> !OF_SHELL.contains(name) || folder.namesInEnvFiles().contains(name));
    }

    /** It is a table, or a list of tables and of lines as in {@code .env}. */
    private void readEnv(JsonNode node) {
        if (node.isArray()) {
            node.forEach(this::readEnv);
        } else if (node.isObject()) {
            node.forEachEntry((name, value) -> putEnv(name, text(value)));
        } else {
            Optional.of(ASSIGNMENT.matcher(text(node))).filter(Matcher::matches)
                    .ifPresent(parts -> putEnv(parts.group(1), parts.group(2)));
        }
    }

    private void putEnv(String name, String written) {
        Matcher quoted = QUOTED.matcher(written.strip());
        String value = !quoted.matches() ? written.split("\\h#", 2)[0].strip()
                : quoted.group(1).equals("\"") ? quoted.group(2).replace("\\n", "\n") : quoted.group(2);
        env.put(name, variables.expand(value, name));
    }

    private void readMount(JsonNode mount) {
        String path = variables.expand(text(mount.path("filePath")), "path");
        String content = variables.expand(text(mount.path("content")), path);
        // Many templates list their directories too.
        if (!path.isBlank() && !path.endsWith("/") && (!content.isBlank() || MountedFiles.isNamedLikeFile(path))) {
            mounts.put(path, content);
        }
    }

    private void readDomain(JsonNode domain, List<YamlValue> services) {
        String service = text(domain.path("serviceName"));
        String port = variables.expand(text(domain.path("port")), "port");
        if (services.stream().noneMatch(known -> known.key().equals(service))) {
            folder.diagnostics().warn(line, "the domain of '" + service + "' is ignored: that service is not deployed");
            return;
        }
        if (!port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > MAX_PORT) {
            throw line.refusal("the domain of '" + service + "' needs a 'port' from 1 to " + MAX_PORT);
        }
        if (domain.path("stripPath").asBoolean()) {
            folder.diagnostics().warn(line, "'stripPath' is ignored: '" + service + "' gets each path with its prefix");
        }
        String host = text(domain.path("host"));
        ports.add(new WebPort(ComposeFile.plainName(service, line), Integer.parseInt(port),
                variables.expand(host.isEmpty() ? "${domain}" : host, service), text(domain.path("path"))));
    }

    /** One that has a domain for itself comes first, and so gets the plain address. */
    @Override
    public List<WebPort> ports() {
        return Stream.concat(ports.stream().filter(DokployTemplate::hasOwnDomain),
                ports.stream().filter(port -> !hasOwnDomain(port))).toList();
    }

    private static boolean hasOwnDomain(WebPort port) {
        return DokployVariables.DOMAIN_MARK.matcher(port.address()).matches();
    }

    @Override
    public void define(PublicAddresses addresses, MountedFiles files) {
        Map<String, String> overriding = new HashMap<>();
        // The caller may give a value by the name of its variable, or by that of an entry which has only it.
        Stream.of(variables.used(), env).forEach(texts -> texts.forEach((name, text) -> given(name).ifPresent(value -> {
            Optional.of(URL_OF_DOMAIN.matcher(text)).filter(Matcher::matches).filter(any -> !value.isEmpty())
                    .ifPresent(url -> givenDomains.putIfAbsent(url.group(1), value.replaceAll("^\\w++://|/$", "")));
            overriding.put(name, folder.generated().give(text, value) ? text : value);
        })));
        folder.generated().decide(folder, line,
                mounts.values().stream().anyMatch(content -> !folder.generated().keysIn(content).isEmpty()));
        ports.forEach(port -> Optional.of(DokployVariables.DOMAIN_MARK.matcher(port.address())).filter(Matcher::matches)
                .map(mark -> givenDomains.get(mark.group(1))).ifPresent(host -> addresses.useHost(port, host)));
        List<String> hosts = ports.stream().map(port -> resolve(port.address(), addresses)).toList();
        for (int i = 0; i < ports.size(); i++) {
            if (!hasOwnDomain(ports.get(i))) {
                addresses.useHost(ports.get(i), hosts.get(i));
            }
        }
        overriding.forEach((name, text) -> folder.variables().put(name, resolve(text, addresses)));
        folder.variables().putIfAbsent("APP_NAME", folder.deployment());
        env.forEach((name, text) -> {
            if (!overriding.containsKey(name)) {
                folder.variables().put(name, interpolate(resolve(text, addresses)));
            }
        });
        folder.provideEnvFile(env.keySet());
        files.useTemplateFolder();
        mounts.forEach((path, content) -> files.addInline(
                MountedFiles.TEMPLATE_FOLDER + "/" + path, resolve(content, addresses), false, line));
    }

    /** An entry may name earlier ones. Any other dollar sign is text. */
    private String interpolate(String text) {
        return VARIABLE.matcher(text).replaceAll(
                found -> Matcher.quoteReplacement(Interpolation.of(found.group(), folder::variable, line).text()));
    }

    private String resolve(String text, PublicAddresses addresses) {
        return corrected(folder.generated().withPlainValues(DokployVariables.DOMAIN_MARK.matcher(text).replaceAll(mark ->
                Matcher.quoteReplacement(Optional.ofNullable(givenDomains.get(mark.group(1))).orElseGet(() -> realAddresses.add(
                        ports.stream().filter(port -> port.address().equals(mark.group())).findFirst().map(addresses::url)
                                .orElseGet(addresses::mainUrl)))))));
    }

    @Override
    public Map<String, String> settings() {
        return runsWithoutTemplate ? Map.of() : Map.of(MARK, "dokploy");
    }

    @Override
    public String corrected(String text) {
        return realAddresses.correct(text);
    }
}
