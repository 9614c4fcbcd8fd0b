package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.Route;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;

/** Reads the keys that say what a role runs, and where it is reached. */
final class RoleConf {

    /** Stored with each deployment of a static site. */
    private static final String STATIC_SITE_CLASS = "io.lazuli.host.site.StaticSite";

    private RoleConf() {}

    static boolean canBeProgram(RoleDraft role) {
        return role.is(RoleKind.WEB, RoleKind.WORKER, RoleKind.JOB);
    }

    static List<String> command(RoleDraft role, String key) {
        if (role.options().hasImage() || role.has(WebConf.WAR)) {
            // The row of the WAR refuses a command beside it.
            return role.options().hasImage() ? ImageConf.words(role, key) : defaultCommand(role);
        }
        if (role.has("class")) {
            throw role.wrong(key, "a role is either a 'class' or a 'command'; remove one of them");
        }
        return ProgramCommand.read(role);
    }

    /** Empty for a class or an image. */
    static List<String> defaultCommand(RoleDraft role) {
        if (role.has(WebConf.WAR) && !role.options().hasImage()) {
            return ProgramCommand.SERVLET_CONTAINER;
        }
        boolean namesCode = role.options().hasImage() || role.has("class") || role.has(WebConf.SITE);
        return role.context().defaultCode().ownJar() && !namesCode && canBeProgram(role) ? ProgramCommand.OWN_JAR : List.of();
    }

    /** Empty for a program. */
    static String roleClass(RoleDraft role, String key) throws InvalidPackageException {
        if (role.options().isProgram() || role.has(WebConf.SITE)) {
            return role.options().isProgram() ? "" : STATIC_SITE_CLASS;
        }
        return role.has(key) ? role.string(key) : role.context().defaultCode().onlyRoleClass().orElseThrow(() ->
                ServiceConf.invalid("role '" + role.spec().name() + "' needs a 'class' or a 'command', because the package does"
                        + " not name exactly one class in " + ServiceConf.SERVICES_PATH));
    }

    static Isolation isolation(RoleDraft role, String key) {
        Isolation isolation = Isolation.valueOf(role.oneOf(key, "service", "node", "process").toUpperCase(Locale.ROOT));
        boolean program = role.options().isProgram();
        if (program != (isolation == Isolation.PROCESS)) {
            throw role.wrong(key, program
                    ? "a program always is a process of its own; remove this key"
                    : "'process' is for a 'command'; a class has 'service' or 'node'");
        }
        if (role.is(RoleKind.JOB) && isolation == Isolation.NODE) {
            throw role.wrong(key, "each run of a job is a process of its own; remove this key");
        }
        return isolation;
    }

    /** Whether it is a program that a JVM with the role's heap runs. */
    static boolean runsJava(RoleDraft role) {
        return ProgramCommand.isJava(role.options().command()) && !role.options().hasOwnImage();
    }

    static int defaultMemoryMib(RoleDraft role) {
        return runsJava(role) ? PackageLimits.DEFAULT_JAVA_PROGRAM_MEMORY_MIB : PackageLimits.DEFAULT_MEMORY_MIB;
    }

    static int instances(RoleDraft role, String key) throws InvalidPackageException {
        long instances = role.longIn(key, Integer.MIN_VALUE, Integer.MAX_VALUE);
        PackageManifest.checkInstances(role.spec().name(), instances);
        return (int) instances;
    }

    /** In ASCII, fit for a request line. */
    static String healthPath(SettingsReader role, String key) {
        String path = role.string(key);
        String rule = "must be a path such as /health, of at most " + PackageLimits.MAX_HEALTH_PATH_CHARS + " characters";
        if (!path.startsWith("/") || path.startsWith("//") || path.contains("#")
                || path.length() > PackageLimits.MAX_HEALTH_PATH_CHARS
                || path.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
            throw role.wrong(key, rule);
        }
        try {
            return new URI(path).toASCIIString();
        } catch (URISyntaxException e) {
            throw role.wrong(key, rule + " (" + e.getReason() + ")");
        }
    }

    static List<Route> routes(RoleDraft role, String key) {
        List<String> routes = role.strings(key);
        if (routes.size() > Route.MAX_PER_ROLE) {
            throw role.wrong(key, "can have at most " + Route.MAX_PER_ROLE + " entries, not " + routes.size());
        }
        return role.parsed(key, () -> routes.stream().map(Route::parse).distinct().toList());
    }
}
