package io.lazuli.packing.compose;

import com.typesafe.config.ConfigUtil;
import io.lazuli.packing.ConfText;
import io.lazuli.packing.image.ImageLock;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The volumes, mounted files, tmpfs, configs and secrets of one service. */
final class ServiceMounts {

    private static final int MAX_VOLUMES = 8;
    private static final Pattern OF_HOST = Pattern.compile("[./~\\\\].*|.*/.*", Pattern.DOTALL);
    private static final Set<String> TIME_ZONE_FILES = Set.of("/etc/localtime", "/etc/timezone");
    private static final Pattern OF_KERNEL = Pattern.compile("(?!/dev/shm$)/(dev|proc|sys)(/.*)?");

    private final YamlValue top;
    private final MountedFiles files;
    private final Set<String> targets = new HashSet<>();
    private final Map<String, String> packagePaths = new TreeMap<>();
    private final Map<String, Volume> volumes = new TreeMap<>();
    private final Map<String, String> tmpfs = new TreeMap<>();
    private final List<MountedFiles.Bind> binds = new ArrayList<>();
    private final List<String> inlineTexts = new ArrayList<>();
    private boolean nodeTimeZone;

    /** @param source its name in the file, or the path of its folder; empty for an anonymous volume */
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
        top.folder().withoutGeneratedValue(entry.text(), entry.line());
        if (parts.length > 3 || parts[0].isEmpty()) {
            throw entry.refusal("needs SOURCE:TARGET or SOURCE:TARGET:ro here; check that its variables are set");
        }
        List<String> options = parts.length == 3 ? List.of(parts[2].split(",")) : List.of();
        options.stream().filter(option -> !option.matches("ro|rw"))
                .forEach(option -> entry.warn("the mount option '" + option + "' is ignored"));
        if (parts.length == 1) {
            addVolume(entry, "", target(entry, parts[0]), false);
        } else if (OF_HOST.matcher(parts[0]).matches()) {
            bind(entry, parts[0], target(entry, parts[1]), options.contains("ro"), false);
        } else {
            addVolume(entry, parts[0], target(entry, parts[1]), options.contains("ro"));
        }
    }

    private void readLongForm(YamlValue entry) {
        String target = target(entry, entry.require("target").text());
        boolean readOnly = entry.get("read_only").filter(YamlValue::isTrue).isPresent();
        if (entry.folder().template().hasCoolifySyntax()) {
            entry.ignoreAllBut("type", "source", "target", "read_only", "tmpfs", "content", "is_directory", "isDirectory");
        } else {
            entry.ignoreAllBut("type", "source", "target", "read_only", "tmpfs");
        }
        entry.get("volume").flatMap(options -> options.get("subpath"))
                .ifPresent(subpath -> subpath.refuse("cannot be honoured; use one volume for each directory"));
        switch (entry.require("type").text()) {
            case "bind" -> readBind(entry, target, readOnly);
            case "volume" -> addVolume(entry, entry.get("source").map(YamlValue::text).orElse(""), target, readOnly);
            case "tmpfs" -> addTmpfs(entry, target, TmpfsOptions.ofMount(entry, readOnly));
            default -> throw entry.require("type").refusal("cannot be honoured; use volume, bind or tmpfs");
        }
    }

    private void readBind(YamlValue entry, String target, boolean readOnly) {
        String source = entry.require("source").text();
        Template template = entry.folder().template();
        boolean directory = entry.get("is_directory").or(() -> entry.get("isDirectory")).filter(YamlValue::isTrue).isPresent();
        entry.get("content").filter(any -> template.hasCoolifySyntax() && !directory)
                .ifPresent(content -> files.addInline(source, template.inlineText(content.template()), true, entry.line()));
        bind(entry, source, target, readOnly, directory);
    }

    /** Reads an item of the key {@code tmpfs}. It comes after the other mounts, which go first. */
    void readTmpfs(YamlValue entry) {
        String[] parts = entry.text().split(":", 2);
        if (!parts[0].startsWith("/") || targets.contains(ImageLock.normalized(parts[0]))) {
            entry.warn("the tmpfs at '" + parts[0] + "' is ignored: it needs an absolute path that no other mount has");
        } else {
            addTmpfs(entry, target(entry, parts[0]), TmpfsOptions.ofText(entry, parts.length == 2 ? parts[1] : ""));
        }
    }

    private void addTmpfs(YamlValue entry, String target, String options) {
        if (OF_KERNEL.matcher(target).matches()) {
            entry.warn("the tmpfs at " + target + " is ignored: the sandbox has that path");
        } else if (!entry.folder().target().knowsComposeKeys()) {
            entry.warn("the tmpfs at " + target + " is ignored until the cloud is upgraded");
        } else {
            tmpfs.put(target, options);
        }
    }

    private String target(YamlValue entry, String path) {
        String target = ImageLock.normalized(top.folder().withoutGeneratedValue(path, entry.line()));
        if (!path.startsWith("/") || target.equals("/") || (target + "/").contains("/../")) {
            throw entry.line().refusal("'" + path + "' cannot be the target of a mount; write an absolute path such as /data");
        }
        if (!targets.add(target)) {
            throw entry.line().refusal("two mounts have the target " + target + "; remove one");
        }
        return target;
    }

    private void bind(YamlValue entry, String source, String target, boolean readOnly, boolean directory) {
        if (TIME_ZONE_FILES.contains(source) && TIME_ZONE_FILES.contains(target)) {
            nodeTimeZone = true;
        } else {
            binds.add(files.note(entry, source, target, readOnly, directory));
        }
    }

    /** Makes each bind a volume or files, once all services are read. */
    void decideBinds() {
        binds.forEach(bind -> top.folder().diagnostics().attempt(() -> decide(bind)));
    }

    private void decide(MountedFiles.Bind bind) {
        Optional<String> volume = files.volumeOf(bind);
        volume.ifPresent(name ->
                add(new Volume(name, bind.path().toString(), bind.target(), bind.readOnly(), bind.entry().line())));
        Optional<String> packed = volume.isPresent() ? files.firstContent(bind, volume.get()) : files.addFiles(bind);
        packed.ifPresent(path -> packagePaths.put(bind.target(), path));
        files.inlineFilesOf(bind).forEach((target, path) -> {
            String packagePath = files.addInlineFile(bind, path);
            String text = files.inlineText(path);
            inlineTexts.add(text);
            // A node puts secrets only into a file that is mounted by itself.
            boolean inFolder = packed.filter(folder -> packagePath.startsWith(folder + "/")).isPresent()
                    && top.folder().generated().keysIn(text).isEmpty();
            if (!inFolder && (target.equals(bind.target()) || targets.add(target))) {
                packagePaths.put(target, packagePath);
            }
        });
        if (volume.isEmpty() && !bind.readOnly()) {
            bind.entry().warn(packed.isPresent() && Files.isDirectory(bind.path())
                    ? "this folder is mounted read-only; add :ro, or --as-volume if the service writes there"
                    : "this is mounted read-only; add :ro, or use a named volume if the service writes there");
        }
    }

    private void addVolume(YamlValue entry, String source, String target, boolean readOnly) {
        if (!source.isEmpty() && (!top.folder().template().hasCoolifySyntax() || findDefinition(entry, source).isPresent())) {
            definition(entry, source).forEachKey(ServiceMounts::checkVolumeKey);
        }
        String name = source.isEmpty() ? ImageLock.volumeName(target) : ComposeFile.plainName(source, entry.line());
        add(new Volume(name, source, target, readOnly, entry.line()));
    }

    private void add(Volume volume) {
        if (volumes.putIfAbsent(volume.name(), volume) != null) {
            throw volume.line().refusal("the volume '" + volume.name() + "' is mounted twice; use one volume for each directory");
        }
        if (volumes.size() > MAX_VOLUMES) {
            throw volume.line().refusal("a service has at most " + MAX_VOLUMES + " volumes; use one for a directory above them");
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
        definition.get("file").map(file -> files.note(file, file.text(), target, true, false)).filter(files::isInline)
                .ifPresentOrElse(binds::add, () -> readDefinition(entry, source, target, definition));
    }

    private void readDefinition(YamlValue entry, String source, String target, YamlValue definition) {
        packagePaths.put(target, definition.get("file")
                .map(file -> files.addFromDisk(files.note(file, file.text(), target, true, false)))
                .orElseGet(() -> files.addText(definition, entry.key() + "/" + source, content(definition), false)));
        boolean hasReference =
                definition.get("file").isEmpty() && !top.folder().generated().keysIn(inlineTexts.getLast()).isEmpty();
        if (!hasReference && (entry.key().equals("secrets") || definition.get("environment").isPresent()
                || definition.get("content").filter(content -> !content.interpolated().used().isEmpty()).isPresent())) {
            definition.warn("this is stored in clear, in the package and in backups; for a password use --secret ROLE.KEY=NAME");
        }
    }

    private String content(YamlValue definition) {
        String text = definition.get("content").map(YamlValue::text)
                .or(() -> definition.get("environment").map(name -> definition.folder().variables().get(name.text())))
                .orElseThrow(() -> definition.refusal("needs 'file', 'content', or 'environment' with a variable that is set; "
                        + "a secret of the cloud comes as a variable, with --secret ROLE.KEY=NAME"));
        inlineTexts.add(text);
        return text;
    }

    private YamlValue definition(YamlValue use, String name) {
        return findDefinition(use, name).orElseThrow(() -> use.line().refusal(
                "'" + name + "' is not defined; add it under '" + use.key() + ":' at the top of the file"));
    }

    private Optional<YamlValue> findDefinition(YamlValue use, String name) {
        return top.get(use.key()).stream().flatMap(all -> all.entries().stream()).filter(entry -> entry.key().equals(name))
                .findFirst();
    }

    /** The texts of the files that the compose file or its template has in itself. */
    List<String> inlineTexts() {
        return inlineTexts;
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
        putTexts(keys, "files", packagePaths);
        putTexts(keys, "tmpfs", tmpfs);
        if (nodeTimeZone) {
            keys.put("node-time-zone", "true");
        }
    }

    private static void putTexts(Map<String, String> keys, String key, Map<String, String> byPath) {
        if (!byPath.isEmpty()) {
            Map<String, String> quoted = new TreeMap<>(byPath);
            quoted.replaceAll((target, text) -> ConfigUtil.quoteString(text));
            keys.put(key, ConfText.block(quoted));
        }
    }
}
