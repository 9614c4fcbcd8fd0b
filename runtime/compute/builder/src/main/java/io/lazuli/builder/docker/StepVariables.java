package io.lazuli.builder.docker;

import io.lazuli.kernel.config.Secrets;
import io.lazuli.packing.dockerfile.Dockerfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Passes settings, secrets and mirrors to the steps of one Dockerfile. Secrets, mirrors and masked settings travel in the
 * environment of buildah, because all users of a machine can read command lines. Their files are in memory.
 */
final class StepVariables {

    /** By the variables that have their texts. */
    private static final Map<String, ToolFile> FILES = Map.of(
            "LAZULI_NPMRC", new ToolFile("/dev/shm/npmrc", "NPM_CONFIG_GLOBALCONFIG", ""),
            "LAZULI_MAVEN_SETTINGS", new ToolFile("/dev/shm/settings.xml", "MAVEN_ARGS", "--global-settings "),
            "LAZULI_NUGET_CONFIG", new ToolFile("/dev/shm/nuget.config", "NUGET_MIRROR_CONFIG", ""));
    /** The names that the shell would drop, and those that mean something to it or to buildah. */
    private static final Pattern RESERVED = Pattern.compile("(?i)[0-9_].*|.*\\W.*|PATH|HOME|TMPDIR|GODEBUG|(OLD)?PWD|.*_PROXY"
            + "|REGISTRY_AUTH_FILE|STORAGE_(DRIVER|OPTS)|(LAZULI|BUILDAH|CONTAINERS?|OCICRYPT|LD|XDG)_.*");

    final Map<String, String> environment = new TreeMap<>();
    final List<String> options = new ArrayList<>();
    /** The names of the variables that steps get without an {@code ARG}. */
    final Set<String> implicit = new TreeSet<>();
    /** Lines for the shell, which write the files. */
    final StringBuilder script = new StringBuilder();

    private final Dockerfile file;

    /** @param variable leads the tool to the file; its value is the prefix and the path */
    private record ToolFile(String path, String variable, String prefix) {}

    StepVariables(Dockerfile file, Map<String, String> secrets, Map<String, String> mirrors) {
        this.file = file;
        file.arguments().forEach((name, value) -> {
            if (!Secrets.isMasked(name, value)) {
                options.add("--build-arg=" + name + "=" + value);
            } else if (!RESERVED.matcher(name).matches()) {
                // The script has a carrier too, but that does not replace the default of an ONBUILD ARG.
                passByEnvironment(name, value);
            }
        });
        secrets.forEach((name, value) -> {
            String carrier = "LAZULI_SECRET_" + environment.size();
            environment.put(carrier, value);
            options.add("--secret=id=" + name + ",env=" + carrier);
        });
        mirrors.forEach(this::offer);
    }

    /** The name must not change what buildah itself does. */
    void passByEnvironment(String name, String value) {
        if (environment.put(name, value) == null) {
            options.add("--build-arg=" + name);
        }
    }

    /** A Dockerfile that declares the name has its own use for it, and may copy it into the image. */
    private void offer(String name, String value) {
        ToolFile tool = FILES.get(name);
        if (tool != null) {
            environment.put(name, value);
            script.append("printf '%s\\n' \"$" + name + "\" >" + tool.path() + "\n");
            offer(tool.variable(), tool.prefix() + tool.path());
        } else if (!file.declares(name)) {
            implicit.add(name);
            if (!file.arguments().containsKey(name)) {
                passByEnvironment(name, value);
            }
        }
    }
}
