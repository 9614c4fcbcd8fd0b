package io.lazuli.packing.recipe;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A kind of registry for which the cloud's owner can name a mirror.
 *
 * @param word its name in commands and stored documents
 */
public record PackageMirror(String word) {

    public static final PackageMirror NPM = new PackageMirror("npm");
    public static final PackageMirror PYPI = new PackageMirror("pypi");
    public static final PackageMirror MAVEN = new PackageMirror("maven");
    public static final PackageMirror NUGET = new PackageMirror("nuget");
    public static final PackageMirror GO = new PackageMirror("go");

    /** These constants, and the kinds that recipes name. */
    public static List<PackageMirror> all() {
        return Stream.concat(Stream.of(NPM, PYPI, MAVEN, NUGET, GO),
                RecipeDefinition.ALL.stream().flatMap(RecipeDefinition::mirror).map(PackageMirror::new)).toList();
    }

    /**
     * What leads the tools to the mirror. The script of a {@link BuildPlan} turns those that begin with {@code LAZULI_} into
     * the settings of its tools.
     *
     * @param url may have a user and a password
     */
    public Map<String, String> variables(URI url) {
        Optional<String> login = Optional.ofNullable(url.getUserInfo());
        String address = login.isEmpty() ? url.toString() : url.toString().replace("//" + url.getRawUserInfo() + "@", "//");
        return switch (word) {
            case "npm" -> npm(address.replaceFirst("/*$", "/"), url, login);
            case "pypi" -> url.getScheme().equals("http")
                    ? Map.of("PIP_INDEX_URL", url.toString(), "PIP_TRUSTED_HOST", url.getHost())
                    : Map.of("PIP_INDEX_URL", url.toString());
            case "maven" -> maven(address, login);
            case "nuget" -> Map.of("LAZULI_NUGET_CONFIG",
                    "<configuration><packageSources><clear/><add key=\"lazuli\" allowInsecureConnections=\"true\" value=\""
                            + xml(address) + "\"/></packageSources>" + login.map(PackageMirror::nugetLogin).orElse("")
                            + "</configuration>");
            case "go" -> Map.of("GOPROXY", url.toString());
            default -> forScript(address, url, login);
        };
    }

    /** A recipe's script reads these. Both URLs end with a slash. */
    private Map<String, String> forScript(String address, URI url, Optional<String> login) {
        String name = "LAZULI_MIRROR_" + word.toUpperCase(Locale.ROOT);
        Map<String, String> variables = new TreeMap<>(Map.of(name, address.replaceFirst("/*$", "/"),
                name + "_WITH_LOGIN", url.toString().replaceFirst("/*$", "/")));
        login.ifPresent(text -> variables.putAll(Map.of(name + "_USER", user(text), name + "_PASSWORD", password(text))));
        return variables;
    }

    private static Map<String, String> npm(String address, URI url, Optional<String> login) {
        String scope = address.substring(address.indexOf("//"));
        String credentials = login.map(text -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)))
                .map(encoded -> "\n" + scope + ":_auth=" + encoded).orElse("");
        Map<String, String> variables = new TreeMap<>(Map.of("NPM_CONFIG_REGISTRY", address,
                "YARN_NPM_REGISTRY_SERVER", address, "LAZULI_NPMRC", "registry=" + address + credentials));
        if (url.getScheme().equals("http")) {
            variables.put("YARN_UNSAFE_HTTP_WHITELIST", url.getHost());
        }
        login.ifPresent(text -> variables.putAll(Map.of("YARN_NPM_AUTH_IDENT", text, "YARN_NPM_ALWAYS_AUTH", "true")));
        return variables;
    }

    private static Map<String, String> maven(String address, Optional<String> login) {
        Map<String, String> variables = new TreeMap<>(Map.of("MVNW_REPOURL", address.replaceFirst("/*$", ""),
                "LAZULI_MAVEN_SETTINGS", "<settings><mirrors><mirror><id>lazuli</id><mirrorOf>central</mirrorOf><url>"
                        + xml(address) + "</url></mirror></mirrors>" + login.map(PackageMirror::mavenLogin).orElse("")
                        + "</settings>"));
        login.ifPresent(text -> variables.putAll(Map.of("MVNW_USERNAME", user(text), "MVNW_PASSWORD", password(text))));
        return variables;
    }

    private static String mavenLogin(String login) {
        return "<servers><server><id>lazuli</id><username>" + xml(user(login)) + "</username><password>" + xml(password(login))
                + "</password></server></servers>";
    }

    private static String nugetLogin(String login) {
        return "<packageSourceCredentials><lazuli><add key=\"Username\" value=\"" + xml(user(login))
                + "\"/><add key=\"ClearTextPassword\" value=\"" + xml(password(login))
                + "\"/></lazuli></packageSourceCredentials>";
    }

    private static String user(String login) {
        return login.split(":", 2)[0];
    }

    private static String password(String login) {
        return login.contains(":") ? login.substring(login.indexOf(':') + 1) : "";
    }

    private static String xml(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;");
    }
}
