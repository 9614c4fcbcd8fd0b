package io.lazuli.spec.conf;

import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.ServiceConfText;
import io.lazuli.packing.Tree;
import io.lazuli.spec.conf.InvalidPackageException.Code;
import io.lazuli.spec.role.RoleManifest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The key {@code files} of an image. The description of a package gets a digest for each mounted path. So an update can tell
 * whose files have changed without reading the package.
 */
public final class MountedFiles {

    static final String KEY = "files";
    /** At the top of a description. */
    static final String DIGESTS = "image-files";

    private static final int MAX_MOUNTS = 64;
    private static final int MAX_SOURCE_CHARS = 1_024;
    private static final int DIGEST_CHARS = 16;

    private MountedFiles() {}

    /** The paths in the package, by their paths inside. */
    static Map<String, String> read(SettingsReader role, String key) {
        Map<String, String> written = role.stringsByName(key);
        if (written.size() > MAX_MOUNTS) {
            throw role.wrong(KEY, "can have at most " + MAX_MOUNTS + " entries, not " + written.size() + "; mount their folder");
        }
        Map<String, String> files = new TreeMap<>();
        written.forEach((target, source) -> {
            if (files.put(VolumePaths.inImage(role, KEY, target), source(role, source)) != null) {
                throw role.wrong(KEY, "has '" + target + "' twice");
            }
        });
        return files;
    }

    /** It changes with the content of the role's mounted files, and is empty if there are none. */
    static String digest(RoleDraft role) {
        Map<String, String> files = role.has(KEY) ? read(role, KEY) : Map.of();
        SettingsReader top = role.context().top();
        return files.values().stream().distinct().sorted().map(path -> DIGESTS + "." + ConfigUtil.quoteString(path))
                .filter(top::has).map(top::string).collect(Collectors.joining(" "));
    }

    /** Blocks while it reads the files. */
    public static PackageDescription withDigests(PackageDescription description, PackageManifest manifest, Optional<Tree> folder)
            throws IOException, InvalidPackageException, PackingException {
        Map<String, String> digests = new TreeMap<>();
        for (RoleManifest role : manifest.roles()) {
            for (String path : new TreeSet<>(role.options().image().files().values())) {
                if (!digests.containsKey(path)) {
                    Optional<String> digest = folder.isPresent() ? folder.get().digestOf(path) : Optional.empty();
                    digests.put(path, digest.orElseThrow(() -> missing(role, path)).substring(0, DIGEST_CHARS));
                }
            }
            for (String path : new TreeSet<>(FirstContents.of(role.options()).values())) {
                if (folder.orElseThrow().isFile(path)) {
                    throw new InvalidPackageException(Code.INVALID_SERVICE_CONF,
                            "'files' has the file '" + path + "' at the path of a volume, which can begin only with a folder");
                }
            }
        }
        String block = ConfigValueFactory.fromMap(digests).render(ConfigRenderOptions.concise());
        return digests.isEmpty() ? description : new PackageDescription(
                ServiceConfText.with(description.serviceConf(), DIGESTS, block), description.defaultClass(),
                description.executable(), description.war());
    }

    private static InvalidPackageException missing(RoleManifest role, String path) {
        return new InvalidPackageException(Code.INVALID_SERVICE_CONF, "role '" + role.name() + "' mounts '" + path
                + "', which is not in the deployed folder; add it, or see whether an ignore file leaves it out");
    }

    private static String source(SettingsReader role, String text) {
        List<String> names = namesIn(text);
        if (text.isEmpty() || text.startsWith("/") || names.contains("..") || text.length() > MAX_SOURCE_CHARS
                || text.chars().anyMatch(Character::isISOControl)) {
            throw role.wrong(KEY, "can mount only paths of the package, as in files { \"/etc/app.conf\" = \"conf/app.conf\" }");
        }
        return names.isEmpty() ? "." : String.join("/", names);
    }

    /** The parts of a path in a package, without empty ones and single dots. */
    public static List<String> namesIn(String path) {
        return Stream.of(path.split("/", -1)).filter(name -> !name.isEmpty() && !name.equals(".")).toList();
    }
}
