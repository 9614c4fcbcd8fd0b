package io.lazuli.packing.compose;

import static io.lazuli.packing.compose.Generator.DIGITS;
import static io.lazuli.packing.compose.Generator.HEX;
import static io.lazuli.packing.compose.Generator.LOWER;
import static io.lazuli.packing.compose.Generator.UPPER;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A compose file with the variables and keys of Coolify. It has no certain mark, so only what Compose cannot use tells it. */
final class CoolifyTemplate implements Template {

    private static final Pattern HEAD = Pattern.compile("(?m)^# slogan: ");
    private static final Pattern COMMENT = Pattern.compile("(?m)^\\h*+#.*+");
    private static final Pattern NAME = Pattern.compile("\\bSERVICE_\\w++");
    /** The name is the first group that has matched. */
    private static final Pattern REFERENCE = Pattern.compile("(?<!\\$)\\$(?:\\{([A-Za-z_]\\w*+)}|([A-Za-z_]\\w*+))");
    private static final Pattern MENTION = Pattern.compile("\\$\\{?([A-Za-z_]\\w*+)");
    private static final Pattern WITH_DEFAULT = Pattern.compile("\\$\\{([A-Za-z_]\\w*+):?-([^{}]++)}");
    private static final Pattern GENERATED = Pattern.compile("SERVICE_([A-Z0-9]++)(_32|_64|_128)?_[A-Za-z0-9]++");
    private static final String SIGNING_KEY = "SERVICE_PASSWORD_JWT";
    private static final String ALPHANUMERIC = LOWER + UPPER + DIGITS;

    private final YamlValue top;
    private final ComposeFolder folder;
    private final String body;
    private final boolean hasInlineFiles;
    private final List<Entry> entries;
    private final CoolifyAddresses addresses;
    private final Map<String, String> fallbacks = new HashMap<>();
    /** The generated variables and the addresses. */
    private final Set<String> defined = new TreeSet<>();

    /** An entry of the {@code environment} of a service, before its variables are replaced. A missing value is empty. */
    record Entry(YamlValue service, String name, String value) {}

    private CoolifyTemplate(YamlValue top, List<YamlValue> services, boolean marked) {
        this.top = top;
        this.folder = top.folder();
        this.body = COMMENT.matcher(folder.text()).replaceAll("");
        this.hasInlineFiles = services.stream().anyMatch(service -> hasMountWith(service, "content"));
        this.entries = services.stream().flatMap(CoolifyTemplate::entries).toList();
        this.addresses = new CoolifyAddresses(entries, names(), top, marked);
    }

    static Optional<Template> find(YamlValue top, List<YamlValue> services) {
        String text = top.folder().text();
        boolean hasOwnKeys = services.stream().anyMatch(CoolifyTemplate::hasOwnKeys);
        boolean marked = hasOwnKeys || HEAD.matcher(text).find();
        if (!marked && !NAME.matcher(text).find()) {
            return Optional.empty();
        }
        CoolifyTemplate template = new CoolifyTemplate(top, services, marked);
        Optional<String> unset = template.unsetGeneratedVariable();
        // An earlier cloud takes what is an ordinary compose file, and refuses to generate values.
        if (!top.folder().target().knowsComposeKeys() && unset.isEmpty() && !hasOwnKeys) {
            return Optional.empty();
        }
        if (marked || template.addresses.isDeclared()) {
            return Optional.of(template);
        }
        unset.ifPresent(name -> top.warn(name + " is not set, so this is read as a template of Coolify, which generates it"));
        return unset.map(any -> template);
    }

    private static boolean hasOwnKeys(YamlValue service) {
        return service.get("exclude_from_hc").isPresent()
                || Stream.of("content", "is_directory", "isDirectory").anyMatch(key -> hasMountWith(service, key));
    }

    private static boolean hasMountWith(YamlValue service, String key) {
        return service.get("volumes").stream().flatMap(all -> all.items().stream())
                .anyMatch(mount -> mount.isMapping() && mount.get(key).isPresent());
    }

    private Optional<String> unsetGeneratedVariable() {
        return REFERENCE.matcher(body).results().map(found -> found.group(found.group(1) == null ? 2 : 1))
                .filter(name -> generator(name).isPresent() && !folder.variables().containsKey(name)).findFirst();
    }

    private static Stream<Entry> entries(YamlValue service) {
        return service.get("environment").stream().flatMap(all -> all.isMapping()
                ? all.entries().stream().map(entry -> new Entry(service, entry.key(), entry.isNull() ? "" : entry.template()))
                : all.items().stream().map(item -> item.template().split("=", 2))
                        .map(parts -> new Entry(service, parts[0], parts.length == 1 ? "" : parts[1])));
    }

    /** The signing key comes first, because tokens are made of it. */
    private List<String> names() {
        Stream<String> key = body.contains("SERVICE_SUPABASE") ? Stream.of(SIGNING_KEY) : Stream.empty();
        return Stream.concat(key, NAME.matcher(body).results().map(found -> found.group())).distinct().toList();
    }

    private static Optional<Generator> generator(String name) {
        Matcher parts = GENERATED.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int length = parts.group(2) == null ? 32 : Integer.parseInt(parts.group(2).substring(1));
        return Optional.ofNullable(switch (parts.group(1)) {
            // BASE64 is no Base64 in this format.
            case "PASSWORD", "BASE64" -> new Generator.Characters(ALPHANUMERIC, length);
            case "PASSWORDWITHSYMBOLS" -> new Generator.PasswordWithSymbols(length);
            case "REALBASE64" -> new Generator.Bytes(length);
            case "HEX" -> new Generator.Characters(HEX, length);
            case "USER" -> new Generator.Characters(ALPHANUMERIC, 16);
            case "LOWERCASEUSER" -> new Generator.Characters(LOWER + DIGITS, 16);
            case "SUPABASEANON" -> token("anon");
            case "SUPABASESERVICE" -> token("service_role");
            default -> null;
        });
    }

    private static Generator token(String role) {
        return new Generator.Jwt("$(secret:" + SIGNING_KEY + ")", "{\"role\":\"" + role + "\"}", "supabase");
    }

    @Override
    public List<WebPort> ports() {
        return addresses.ports();
    }

    @Override
    public void define(PublicAddresses served, MountedFiles files) {
        GeneratedVariables generated = folder.generated();
        Map<String, String> references = new HashMap<>();
        names().forEach(name -> generator(name).ifPresent(generator -> {
            references.put(name, generated.add(name, name, generator, top.line()));
            Optional.ofNullable(folder.variables().get(name)).ifPresent(value -> generated.give(references.get(name), value));
        }));
        boolean allPlain = generated.decide(folder, top.line(), hasInlineFiles);
        // With all its values given it is an ordinary compose file, which gives a live deployment no route either.
        boolean ordinary = allPlain && addresses.areGiven() && !hasInlineFiles;
        if (!ordinary || folder.target().roles().isEmpty()) {
            addresses.routeGivenHosts(served);
        }
        if (ordinary) {
            return;
        }
        Map<String, String> urls = addresses.variables(served);
        references.forEach((name, reference) -> folder.variables().put(name, generated.withPlainValues(reference)));
        urls.forEach(folder.variables()::putIfAbsent);
        defined.addAll(references.keySet());
        defined.addAll(urls.keySet());
        folder.provideEnvFile(Set.of());
        folder.variables().putIfAbsent("COOLIFY_RESOURCE_UUID", folder.deployment());
        entries.stream().map(entry -> entry.service().key()).forEach(service ->
                folder.variables().putIfAbsent("SERVICE_NAME_" + CoolifyAddresses.identifier(service), service));
        entries.forEach(this::addFallbacks);
    }

    /** All services of a template share one file of variables. So a default, or an alias of a password, holds for all. */
    private void addFallbacks(Entry entry) {
        WITH_DEFAULT.matcher(entry.value()).results().forEach(found -> addFallback(found.group(1), found.group(2)));
        if (MENTION.matcher(entry.value()).results().anyMatch(found -> defined.contains(found.group(1)))) {
            addFallback(entry.name(), entry.value());
        }
    }

    /** The service that has the entry reports its faults. */
    private void addFallback(String name, String template) {
        new Diagnostics().attempt(() -> fallbacks.computeIfAbsent(name,
                any -> Interpolation.of(template, folder::variable, top.line()).text()));
    }

    @Override
    public boolean hasCoolifySyntax() {
        return true;
    }

    @Override
    public Optional<String> fallback(String name) {
        return Optional.ofNullable(fallbacks.get(name));
    }

    @Override
    public boolean declares(String name, String value) {
        return defined.contains(name) && (value.isEmpty() || value.startsWith("/"));
    }

    @Override
    public Collection<String> impliedBy(String text) {
        return MENTION.matcher(text).results().map(found -> found.group(1))
                .filter(name -> defined.contains(name) || fallbacks.containsKey(name)).toList();
    }

    /** Only passwords and addresses are replaced, because scripts have variables of their own. */
    @Override
    public String inlineText(String content) {
        return REFERENCE.matcher(content).replaceAll(found -> {
            String name = found.group(found.group(1) == null ? 2 : 1);
            return Matcher.quoteReplacement(defined.contains(name) ? folder.variable(name) : found.group());
        });
    }
}
