package io.lazuli.packing.compose;

import static io.lazuli.kernel.HostPort.MAX_PORT;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The variables {@code SERVICE_URL_ID} and {@code SERVICE_FQDN_ID} of a template of Coolify, and the ports that they name. */
final class CoolifyAddresses {

    private static final String URL = "SERVICE_URL_";
    private static final String FQDN = "SERVICE_FQDN_";
    private static final Pattern VARIABLE = Pattern.compile("SERVICE_(?:URL|FQDN)_([\\w-]+?)(?:_([1-9]\\d{0,4}))?");
    /** Any other value makes an entry an ordinary one. */
    private static final Pattern DECLARING_VALUE = Pattern.compile("|/.*|\\$\\{?SERVICE_(?:URL|FQDN)_\\w++}?");
    private static final Pattern HEAD_PORT = Pattern.compile("(?m)^# port: *+([1-9]\\d{0,4})\\b");
    private static final Pattern INNER_PORT = Pattern.compile("(?:.*:)?([1-9]\\d{0,4})(?:/tcp)?");
    private static final int HTTP_PORT = 80;
    private static final int MAX_DECLARATIONS = 200;

    private final YamlValue top;
    private final Map<String, String> given;
    /** It is 0 if the head has none. */
    private final int headPort;
    private final boolean declared;
    private final List<Variable> mentioned;
    private final List<Declaration> declarations = new ArrayList<>();

    /** @param port 0 if the name has none */
    private record Variable(String name, String id, int port) {

        static Optional<Variable> parse(String name) {
            return Optional.of(VARIABLE.matcher(name)).filter(Matcher::matches).map(parts -> new Variable(
                    name, identifier(parts.group(1)), parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2))));
        }
    }

    private record Declaration(YamlValue service, Variable variable, String path) {

        boolean isByNamesake() {
            return identifier(service.key()).equals(variable.id());
        }
    }

    /**
     * @param names of all variables that the file mentions
     * @param marked whether other signs show a template. Without any, an address that the caller gives may be another service's
     */
    CoolifyAddresses(List<CoolifyTemplate.Entry> entries, List<String> names, YamlValue top, boolean marked) {
        this.top = top;
        this.given = Map.copyOf(top.folder().variables());
        this.headPort = HEAD_PORT.matcher(top.folder().text()).results().findFirst()
                .map(found -> Integer.valueOf(found.group(1))).orElse(0);
        List<Declaration> candidates = entries.stream().filter(entry -> DECLARING_VALUE.matcher(entry.value()).matches())
                .flatMap(entry -> Variable.parse(entry.name()).stream().map(variable -> new Declaration(
                        entry.service(), variable, entry.value().startsWith("/") ? entry.value() : WebPort.ROOT))).toList();
        this.declared =
                candidates.stream().map(Declaration::variable).anyMatch(variable -> variable.port() != 0 && !isGiven(variable));
        boolean certain = marked || declared || headPort != 0;
        List<Declaration> all = candidates.stream().filter(declaration -> certain || !isGiven(declaration.variable())).toList();
        if (all.size() > MAX_DECLARATIONS || all.stream().anyMatch(declaration -> declaration.variable().port() > MAX_PORT)) {
            throw top.line().refusal("a template can have " + MAX_DECLARATIONS + " entries such as " + URL + "APP_3000, with "
                    + "ports up to " + MAX_PORT);
        }
        all.stream().filter(declaration -> all.stream().noneMatch(other -> replaces(other, declaration)))
                .filter(declaration -> declarations.stream().noneMatch(earlier -> isSame(earlier, declaration)))
                .forEachOrdered(declarations::add);
        this.mentioned = Stream.concat(all.stream().map(Declaration::variable),
                names.stream().flatMap(name -> Variable.parse(name).stream())).distinct().toList();
        // A service that only uses the address of its own name gets it too.
        for (Variable variable : mentioned.stream().filter(any -> certain).toList()) {
            top.folder().budget().charge(entries.size());
            entries.stream().filter(entry -> entry.value().contains(variable.name()) && declarationsOf(variable).isEmpty())
                    .map(entry -> new Declaration(entry.service(), variable, WebPort.ROOT)).filter(Declaration::isByNamesake)
                    .findFirst().ifPresent(declarations::add);
        }
    }

    /** Workers often repeat the entry of their web service, and must not become public by it. */
    private static boolean replaces(Declaration better, Declaration worse) {
        return better.variable().id().equals(worse.variable().id()) && better.path().equals(worse.path())
                && (better.variable().port() == worse.variable().port() ? better.isByNamesake() && !worse.isByNamesake()
                        : worse.variable().port() == 0);
    }

    private static boolean isSame(Declaration one, Declaration other) {
        return one.variable().id().equals(other.variable().id()) && one.variable().port() == other.variable().port()
                && one.path().equals(other.path());
    }

    static String identifier(String name) {
        return name.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
    }

    private List<Declaration> declarationsOf(Variable variable) {
        return declarations.stream().filter(declaration -> declaration.variable().id().equals(variable.id()))
                .sorted(Comparator.comparing(declaration -> !declaration.path().equals(WebPort.ROOT))).toList();
    }

    /** Whether an entry names an address and a port, for which nobody has a value. A plain compose file has no such entry. */
    boolean isDeclared() {
        return declared;
    }

    boolean areGiven() {
        return mentioned.stream().allMatch(variable -> isGiven(variable)
                || (variable.port() != 0 && givenAddress(variable.id()).isPresent()));
    }

    private boolean isGiven(Variable variable) {
        return given.containsKey(variable.name());
    }

    private Optional<String> givenAddress(String id) {
        return Stream.of(URL, FQDN).map(prefix -> given.getOrDefault(prefix + id, "")).filter(text -> !text.isEmpty())
                .findFirst();
    }

    /** The head has the port of the main service, which comes first. */
    List<WebPort> ports() {
        return declarations.stream().map(this::portOf).sorted(Comparator.comparing(port -> port.port() != headPort)).toList();
    }

    /** Paths share the address of their identifier. A further port without a path gets another. */
    private WebPort portOf(Declaration declaration) {
        Variable variable = declaration.variable();
        boolean shares = !declaration.path().equals(WebPort.ROOT) || declarationsOf(variable).getFirst().equals(declaration);
        return new WebPort(ComposeFile.plainName(declaration.service().key(), declaration.service().line()),
                variable.port() != 0 ? variable.port() : defaultPort(declaration),
                shares ? variable.id() : variable.id() + "_" + variable.port(), declaration.path());
    }

    private int defaultPort(Declaration declaration) {
        YamlValue service = declaration.service();
        boolean headIsFree = declarations.getFirst().service().equals(service)
                && declarations.stream().noneMatch(other -> other.variable().port() == headPort);
        return Stream.of(
                mentioned.stream().filter(other -> other.id().equals(declaration.variable().id()))
                        .filter(other -> declarations.stream().map(Declaration::variable).noneMatch(other::equals))
                        .map(Variable::port),
                Stream.of(headIsFree ? headPort : 0),
                declarations.stream().filter(other -> other.service().equals(service)).map(other -> other.variable().port()),
                listedPorts(service),
                service.get("image").stream().flatMap(image -> top.folder().target().exposedPorts(image.text()).stream()),
                Stream.of(headPort)).flatMap(ports -> ports).filter(port -> port != 0).findFirst().orElse(HTTP_PORT);
    }

    private static Stream<Integer> listedPorts(YamlValue service) {
        return Stream.of("expose", "ports").flatMap(key -> service.get(key).stream()).flatMap(list -> list.items().stream())
                .flatMap(item -> item.isMapping() ? item.get("target").stream() : Stream.of(item))
                .map(item -> INNER_PORT.matcher(item.template())).filter(Matcher::matches)
                .map(found -> Integer.valueOf(found.group(1)));
    }

    void routeGivenHosts(PublicAddresses served) {
        declarations.stream().filter(declaration -> portOf(declaration).address().equals(declaration.variable().id()))
                .forEach(declaration -> givenAddress(declaration.variable().id())
                        .ifPresent(text -> served.useHost(portOf(declaration), text)));
    }

    /** The values of all address variables. A name with a port has the real address too, which lacks that port. */
    Map<String, String> variables(PublicAddresses served) {
        Map<String, String> values = new HashMap<>();
        for (Variable variable : mentioned) {
            String url = url(variable, served);
            String suffix = variable.id() + (variable.port() == 0 ? "" : "_" + variable.port());
            values.put(variable.name(), variable.name().startsWith(URL) ? url : withoutScheme(url));
            values.putIfAbsent(URL + suffix, url);
            values.putIfAbsent(FQDN + suffix, withoutScheme(url));
        }
        return values;
    }

    private String url(Variable variable, PublicAddresses served) {
        List<Declaration> own = declarationsOf(variable);
        Optional<WebPort> port = own.stream().filter(declaration -> declaration.variable().port() == variable.port()).findFirst()
                .or(() -> own.stream().findFirst()).map(this::portOf);
        Optional<String> givenUrl = givenAddress(variable.id()).filter(text -> text.contains("://"))
                .filter(any -> port.map(WebPort::address).orElse(variable.id()).equals(variable.id()));
        if (port.isEmpty() && givenUrl.isEmpty() && !isGiven(variable)) {
            top.warn("no service declares " + variable.name() + ", so it is the address of the deployment");
        }
        return givenUrl.or(() -> port.map(found -> served.url(found) + (found.isRoot() ? "" : found.path())))
                .orElseGet(served::mainUrl);
    }

    private static String withoutScheme(String url) {
        return url.replaceFirst("^\\w++://", "");
    }
}
