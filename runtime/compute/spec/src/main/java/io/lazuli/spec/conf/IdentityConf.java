package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.IdentityOptions;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleOptions;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the keys of a role in {@code service.conf} that become its {@link IdentityOptions}. */
public final class IdentityConf {

    public static final String SIGN_IN = "sign-in";
    public static final String GROUPS = "sign-in-groups";
    public static final String EXEMPT = "sign-in-exempt";
    public static final String ORIGINS = "sign-in-origins";

    /** Of each list. One message has the rules of all web roles of the cloud. */
    private static final int MAX_LIST_CHARS = 512;
    private static final Pattern GROUP = Pattern.compile("[a-z0-9][a-z0-9._@-]*(:[^\\p{Cc}\\p{Cs}]+)?");
    /** Without {@code %}, {@code ;} and the backslash, which servers read in different ways. */
    private static final Pattern SEGMENT = Pattern.compile("(?!\\.+$)[A-Za-z0-9._~!$&'()+,=:@-]+");
    private static final Pattern ORIGIN = Pattern.compile("https?://([a-z0-9._-]+|\\[[0-9a-f:]+])(:[1-9][0-9]{0,4})?");
    private static final Pattern ITEM = Pattern.compile("\\s*+(?:\"([^\"]*+)\"\\s*+(?=,|$)|([^,]++))");

    private IdentityConf() {}

    static boolean managed(RoleDraft role, String key) {
        boolean managed = role.oneOf(key, "on", "off").equals("on");
        if (managed && role.spec().isolation() == Isolation.NODE) {
            throw role.wrong(key, "needs a process of the role's own; use isolation = service");
        }
        return managed;
    }

    static List<String> groups(SettingsReader role, String key) {
        return list(role, key).map(group -> group(role, group)).distinct().toList();
    }

    static List<String> exempt(SettingsReader role, String key) {
        return list(role, key).map(path -> prefix(role, path)).distinct().toList();
    }

    static List<String> origins(SettingsReader role, String key) {
        return list(role, key).map(origin -> origin(role, origin)).distinct().toList();
    }

    /** A sign-in that is off keeps none of its lists. */
    static RoleOptions withoutIdleSignIn(RoleOptions options) {
        return options.with("identity.signIn", options.identity().signIn().ofDeployment(0));
    }

    private static String origin(SettingsReader role, String typed) {
        String origin = typed.toLowerCase(Locale.ROOT).replaceFirst("/$", "")
                .replaceFirst("^(https://.*):443$|^(http://.*):80$", "$1$2");
        if (!ORIGIN.matcher(origin).matches()) {
            throw role.wrong(ORIGINS, "'" + typed + "' must be an origin such as https://app.example.org:8443: "
                    + "in ASCII, and without a path or a wildcard");
        }
        return origin;
    }

    private static String group(SettingsReader role, String group) {
        if (!GROUP.matcher(group).matches()) {
            throw role.wrong(GROUPS, "'" + group + "' is neither a local group, whose name is in lower case, nor PROVIDER:VALUE");
        }
        return group;
    }

    private static String prefix(SettingsReader role, String path) {
        if (path.equals("/")) {
            throw role.wrong(EXEMPT, "'/' would exempt everything; use sign-in = optional");
        }
        String prefix = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        if (!prefix.startsWith("/") || !Stream.of(prefix.substring(1).split("/", -1)).allMatch(SEGMENT.asMatchPredicate())) {
            throw role.wrong(EXEMPT, "'" + path + "' must be a plain path such as /health, which also exempts all below it: "
                    + "in ASCII, and without '.', '..' or empty segments, spaces, '%', ';', '\\', '*', '?' and '#'");
        }
        return prefix;
    }

    /** A list that is set by hand comes as one text: {@code a,b}, or as in the file. */
    private static Stream<String> list(SettingsReader role, String key) {
        List<String> items = role.isList(key) ? role.strings(key)
                : ITEM.matcher(role.stringOrEmpty(key).strip().replaceFirst("^\\[(.*)]$", "$1").strip()).results()
                        .map(item -> item.group(1) != null ? item.group(1) : item.group(2).strip()).toList();
        if (items.stream().mapToInt(String::length).sum() > MAX_LIST_CHARS) {
            throw role.wrong(key, "can have at most " + MAX_LIST_CHARS + " characters in all");
        }
        return items.stream();
    }
}
