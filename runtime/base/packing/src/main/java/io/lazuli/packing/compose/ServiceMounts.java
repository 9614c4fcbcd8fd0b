package io.lazuli.packing.compose;

import com.typesafe.config.ConfigUtil;
import io.lazuli.packing.ConfText;
import io.lazuli.packing.image.ImageLock;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The volumes, mounted files, configs and secrets of one service. */
final class ServiceMounts {

    private static final int MAX_VOLUMES = 8;
    private static final Pattern OF_HOST = Pattern.compile("[./~\\\\].*|.*/.*", Pattern.DOTALL);

    private final YamlValue top;
    private final MountedFiles files;
    private final Set<String> targets = new HashSet<>();
    private final Map<String, String> packagePaths = new TreeMap<>();
    private final Map<String, Volume> volumes = new TreeMap<>();

    /** @param source empty for an anonymous volume */
    record Volume(String name, String source, String target, boolean readOnly, SourceLine line) {}

    ServiceMounts(YamlValue top, MountedFiles files) {
        this.top = top;
        this.files = files;
    }

    void readVolume(YamlValue entry) {
        if (entry.isMapping()) {
            readLongForm(entry);
            return;
        }
        String[] parts = entry.text().split(":", -1);
        if (parts.length > 3 || parts[0].isEmpty()) {
            throw entry.refusal("needs SOURCE:TARGET or SOURCE:TARGET:ro here; check that its variables are set");
        }
        List<String> options = parts.length == 3 ? List.of(parts[2].split(",")) : List.of();
        options.stream().filter(option -> !option.matches("ro|rw"))
                .forEach(option -> entry.warn("the mount option '" + option + "' is ignored"));
        if (parts.length == 1) {
            addVolume(entry, "", target(entry, parts[0]), false);
        } else if (OF_HOST.matcher(parts[0]).matches()) {
            bind(entry, parts[0], target(entry, parts[1]), options.contains("ro"));
        } else {
            addVolume(entry, parts[0], target(entry, parts[1]), options.contains("ro"));
        }
    }

    private void readLongForm(YamlValue entry) {
        String target = target(entry, entry.require("target").text());
        boolean readOnly = entry.get("read_only").filter(YamlValue::isTrue).isPresent();
        entry.ignoreAllBut("type", "source", "target", "read_only");
        entry.get("volume").flatMap(options -> options.get("subpath"))
                .ifPresent(subpath -> subpath.refuse("cannot be honoured; use one volume for each directory"));
        switch (entry.require("type").text()) {
            case "bind" -> bind(entry, entry.require("source").text(), target, readOnly);
            case "volume" -> addVolume(entry, entry.get("source").map(YamlValue::text).orElse(""), target, readOnly);
            case "tmpfs" -> entry.warn("the tmpfs at " + target + " is ignored");
            default -> throw entry.require("type").refusal("cannot be honoured; use volume or bind");
        }
    }

    private String target(YamlValue entry, String path) {
        String target = ImageLock.normalized(path);
        if (!path.startsWith("/") || target.equals("/") || (target + "/").contains("/../")) {
            throw entry.line().refusal("'" + path + "' cannot be the target of a mount; write an absolute path such as /data");
        }
        if (!targets.add(target)) {
            throw entry.line().refusal("two mounts have the target " + target + "; remove one");
        }
        return target;
    }

    private void bind(YamlValue entry, String source, String target, boolean readOnly) {
        packagePaths.put(target, files.add(entry, source, target, !readOnly));
        if (!readOnly) {
            entry.warn("this is mounted read-only; add :ro, or use a named volume if the service writes there");
        }
    }

    private void addVolume(YamlValue entry, String source, String target, boolean readOnly) {
        if (!source.isEmpty()) {
            definition(entry, source).forEachKey(ServiceMounts::checkVolumeKey);
        }
        String name = source.isEmpty() ? ImageLock.volumeName(target) : ComposeFile.plainName(source, entry.line());
        if (volumes.putIfAbsent(name, new Volume(name, source, target, readOnly, entry.line())) != null) {
            throw entry.line().refusal("the volume '" + name + "' is mounted twice; use one volume for each directory");
        }
        if (volumes.size() > MAX_VOLUMES) {
            throw entry.line().refusal("a service has at most " + MAX_VOLUMES + " volumes; use one for a directory above them");
        }
    }

    private static void checkVolumeKey(YamlValue entry) {
        boolean elsewhere = switch (entry.key()) {
            case "external" -> entry.isMapping() || entry.isTrue();
            case "driver" -> !entry.text().equals("local");
            case "driver_opts" -> !entry.entries().isEmpty();
            default -> false;
        };
        if (elsewhere) {
            throw entry.refusal("cannot be honoured: the cloud makes each volume; remove this key, "
                    + "and bring its files with 'lazuli volume put'");
        }
        entry.ignore("");
    }

    /** Reads an item of {@code configs} or {@code secrets}. A relative target lies in {@code directory}. */
    void readFile(YamlValue entry, String directory) {
        String source = (entry.isMapping() ? entry.require("source") : entry).text();
        String path = source;
        if (entry.isMapping()) {
            entry.ignoreAllBut("source", "target");
            path = entry.get("target").map(YamlValue::text).orElse(source);
        }
        String target = target(entry, path.startsWith("/") ? path : directory + path);
        YamlValue definition = definition(entry, source);
        definition.ignoreAllBut("file", "content", "environment");
        packagePaths.put(target, definition.get("file").map(file -> files.add(file, file.text(), target, false))
                .orElseGet(() -> files.addText(definition, entry.key() + "/" + source, content(definition))));
        if (entry.key().equals("secrets") || definition.get("environment").isPresent()
                || definition.get("content").filter(content -> !content.interpolated().used().isEmpty()).isPresent()) {
            definition.warn("this is stored in clear, in the package and in backups; for a password use --secret ROLE.KEY=NAME");
        }
    }

    private static String content(YamlValue definition) {
        return definition.get("content").map(YamlValue::text)
                .or(() -> definition.get("environment").map(name -> definition.folder().variables().get(name.text())))
                .orElseThrow(() -> definition.refusal("needs 'file', 'content', or 'environment' with a variable that is set; "
                        + "a secret of the cloud comes as a variable, with --secret ROLE.KEY=NAME"));
    }

    private YamlValue definition(YamlValue use, String name) {
        return top.get(use.key()).stream().flatMap(all -> all.entries().stream()).filter(entry -> entry.key().equals(name))
                .findFirst().orElseThrow(() -> use.line().refusal(
                        "'" + name + "' is not defined; add it under '" + use.key() + ":' at the top of the file"));
    }

    Collection<Volume> volumes() {
        return volumes.values();
    }

    /** @param shared the sources of the volumes that several instances mount */
    void addTo(Map<String, String> keys, Set<String> shared) {
        if (!volumes.isEmpty()) {
            Map<String, String> blocks = new TreeMap<>();
            volumes.forEach((name, volume) -> blocks.put(name, "{ path = " + ConfigUtil.quoteString(volume.target())
                    + (shared.contains(volume.source()) ? ", shared = true" : "")
                    + (volume.readOnly() ? ", read-only = true" : "") + " }"));
            keys.put("volumes", ConfText.block(blocks));
        }
        if (!packagePaths.isEmpty()) {
            Map<String, String> quoted = new TreeMap<>(packagePaths);
            quoted.replaceAll((target, path) -> ConfigUtil.quoteString(path));
            keys.put("files", ConfText.block(quoted));
        }
    }
}
