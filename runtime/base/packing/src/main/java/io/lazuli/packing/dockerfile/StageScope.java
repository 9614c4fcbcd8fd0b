package io.lazuli.packing.dockerfile;

import io.lazuli.packing.PackingException;
import io.lazuli.packing.image.ImageConfig;
import io.lazuli.packing.image.ImageLock;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** What the steps of a stage have set so far. */
final class StageScope {

    private static final int MAX_PATH_CHARS = 4096;
    /** Each stage has a copy of those of its base. */
    private static final int MAX_ENTRIES = 1_000;
    private static final Pattern TCP_PORT = Pattern.compile("(?i)(?<![^\\s:])([0-9]{1,5})(-[0-9]+)?(/tcp)?(?!\\S)");

    final Map<String, String> variables = new HashMap<>();
    /** The names of those that come from {@code ARG}. A stage passes them on to the stages that are built on it. */
    final Set<String> arguments = new TreeSet<>();
    final Set<String> volumes = new TreeSet<>();
    /** Those of TCP that {@code EXPOSE} names, without those of the base image. */
    final Set<Integer> ports = new TreeSet<>();
    private String directory = "/";

    static StageScope of(ImageConfig image) {
        StageScope scope = new StageScope();
        scope.variables.putAll(image.environment());
        scope.volumes.addAll(image.volumes());
        scope.enter(image.workingDirectory());
        return scope;
    }

    StageScope copy() {
        StageScope scope = new StageScope();
        scope.variables.putAll(variables);
        scope.arguments.addAll(arguments);
        scope.volumes.addAll(volumes);
        scope.ports.addAll(ports);
        scope.directory = directory;
        return scope;
    }

    /** {@code ENV} goes before {@code ARG}. */
    void setArgument(String name, String value) {
        if (arguments.contains(name) || !variables.containsKey(name)) {
            arguments.add(name);
            variables.put(name, value);
        }
    }

    void setEnvironment(String name, String value) {
        arguments.remove(name);
        variables.put(name, value);
    }

    /** Of a range, the first port counts. */
    void expose(String words) {
        TCP_PORT.matcher(words).results().forEach(port -> ports.add(Integer.valueOf(port.group(1))));
    }

    void enter(String path) {
        directory = absolute(path);
    }

    void checkLimits(Instruction last) throws PackingException {
        if (directory.length() >= MAX_PATH_CHARS) {
            throw last.refusal("the working directory is too long for Linux");
        } else if (variables.size() + volumes.size() + ports.size() > MAX_ENTRIES) {
            throw last.refusal("the stage has more than " + MAX_ENTRIES + " variables, volumes and ports");
        }
    }

    String absolute(String path) {
        return ImageLock.normalized(path.startsWith("/") ? path : directory + "/" + path);
    }
}
