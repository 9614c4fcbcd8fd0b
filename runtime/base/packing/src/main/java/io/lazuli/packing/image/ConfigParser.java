package io.lazuli.packing.image;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the configuration of an image. */
final class ConfigParser {

    private static final Pattern TCP_PORT = Pattern.compile("([0-9]{1,5})(/tcp)?", Pattern.CASE_INSENSITIVE);
    private static final int MAX_PORT = 65_535;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private ConfigParser() {}

    static PlatformImage parse(byte[] bytes, List<Blob> layers) throws ImageException {
        JsonNode json = ImageJson.parse(bytes, "the image's configuration");
        String system = ImageJson.text(json, "os");
        if (!system.isEmpty() && !system.equals("linux")) {
            throw new ImageException("the image is for " + (system.equals("windows") ? "Windows" : ImageException.quote(system))
                    + "; only images for Linux run");
        }
        String architecture = Architectures.ofJvm(ImageJson.text(json, "architecture"));
        if (!architecture.matches("[a-z0-9]{1,20}")) {
            throw new ImageException("the image names no valid architecture; build it with --platform, such as linux/amd64");
        }
        if (json.path("rootfs").path("diff_ids").size() != layers.size()) {
            throw new ImageException("the image's manifest and configuration disagree on the number of layers; build it again");
        }
        JsonNode config = json.path("config");
        return new PlatformImage(architecture, new ImageConfig(
                entrypoint(config), ImageJson.texts(config, "Cmd"), environment(config), ImageJson.text(config, "WorkingDir"),
                ImageJson.text(config, "User"), ImageJson.text(config, "StopSignal"), ports(config), volumes(config),
                healthCheck(config)), layers);
    }

    /** One empty word resets the entrypoint of a base image. */
    private static List<String> entrypoint(JsonNode config) throws ImageException {
        List<String> words = ImageJson.texts(config, "Entrypoint");
        return words.equals(List.of("")) ? List.of() : words;
    }

    private static Map<String, String> environment(JsonNode config) throws ImageException {
        Map<String, String> variables = new LinkedHashMap<>();
        for (String variable : ImageJson.texts(config, "Env")) {
            int equals = variable.indexOf('=');
            if (equals > 0) {
                variables.put(variable.substring(0, equals), variable.substring(equals + 1));
            }
        }
        return Collections.unmodifiableMap(variables);
    }

    private static List<Integer> ports(JsonNode config) {
        return keys(config, "ExposedPorts").map(TCP_PORT::matcher).filter(Matcher::matches)
                .map(port -> Integer.valueOf(port.group(1))).filter(port -> port > 0 && port <= MAX_PORT)
                .distinct().sorted().toList();
    }

    private static List<String> volumes(JsonNode config) {
        return keys(config, "Volumes").map(ConfigParser::absolute).filter(path -> !path.equals("/")).distinct().sorted().toList();
    }

    /** The path from the root, without dots and needless slashes. */
    static String absolute(String path) {
        Deque<String> names = new ArrayDeque<>();
        for (String name : path.split("/", -1)) {
            switch (name) {
                case "", "." -> { }
                case ".." -> names.pollLast();
                default -> names.add(name);
            }
        }
        return "/" + String.join("/", names);
    }

    private static Stream<String> keys(JsonNode config, String field) {
        return config.path(field).properties().stream().map(Map.Entry::getKey);
    }

    private static ImageConfig.HealthCheck healthCheck(JsonNode config) throws ImageException {
        JsonNode check = config.path("Healthcheck");
        List<String> test = ImageJson.texts(check, "Test");
        if (test.size() < 2 || !List.of("CMD", "CMD-SHELL").contains(test.getFirst())) {
            return ImageConfig.HealthCheck.NONE;
        }
        List<String> command = new ArrayList<>(test.subList(1, test.size()));
        if (test.getFirst().equals("CMD-SHELL")) {
            List<String> shell = ImageJson.texts(config, "Shell");
            command.addAll(0, shell.isEmpty() ? List.of("/bin/sh", "-c") : shell);
        }
        return new ImageConfig.HealthCheck(List.copyOf(command), millis(check, "Interval"), millis(check, "Timeout"),
                millis(check, "StartPeriod"), Math.max(0, check.path("Retries").asInt()));
    }

    private static long millis(JsonNode check, String field) {
        return Math.max(0, check.path(field).asLong() / NANOS_PER_MILLI);
    }
}
