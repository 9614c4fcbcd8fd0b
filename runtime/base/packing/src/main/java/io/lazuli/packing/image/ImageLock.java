package io.lazuli.packing.image;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.ServiceConfText;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * What the references of a {@code service.conf} meant when its package was made. The lock is a key of the packed file, so
 * the roles of a package depend only on its bytes.
 *
 * @param images by their references, exactly as the roles write them
 */
public record ImageLock(Map<String, Entry> images) {

    public static final String KEY = "image-lock";
    public static final ImageLock NONE = new ImageLock(Map.of());

    /** The name under which a build makes the image of a folder's Dockerfile. */
    public static final String OF_FOLDER = "dockerfile";

    /** No registry can have this host. */
    private static final String BUILT_PREFIX = "lazuli.invalid/";
    private static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");
    private static final Pattern ARCHITECTURE = Pattern.compile("[a-z0-9][a-z0-9_/.-]{0,31}");
    private static final int MAX_ARCHITECTURES = 16;
    private static final int MAX_NAME_CHARS = 63;

    /**
     * @param digest to which the reference was resolved; it may be that of an index
     * @param manifests the digests of the stored manifests, by architecture
     * @param volumes the paths that the image declares with {@code VOLUME}
     */
    public record Entry(String digest, Map<String, String> manifests, List<String> volumes, List<Integer> exposedPorts) {

        public Entry {
            manifests = Collections.unmodifiableMap(new TreeMap<>(manifests));
            volumes = volumes.stream().map(ImageLock::normalized).distinct().sorted().toList();
            exposedPorts = exposedPorts.stream().distinct().sorted().toList();
        }

        private String text() {
            return "{ digest = " + ConfigUtil.quoteString(digest) + ", manifests = " + block(manifests, ConfigUtil::quoteString)
                    + ", volumes = " + volumes.stream().map(ConfigUtil::quoteString).toList()
                    + ", ports = " + exposedPorts + " }";
        }
    }

    public ImageLock {
        images = Collections.unmodifiableMap(new TreeMap<>(images));
    }

    /** The reference of an image that a build has made under this name. */
    public static String builtReference(String name) {
        return BUILT_PREFIX + name;
    }

    /** The references that the roles name, sorted, each once. */
    public static List<String> references(String serviceConf) throws PackingException {
        Set<String> references = new TreeSet<>();
        if (root(serviceConf).get("roles") instanceof ConfigObject roles) {
            for (ConfigValue role : roles.values()) {
                if (role instanceof ConfigObject keys && keys.containsKey("image")
                        && keys.get("image").valueType() == ConfigValueType.STRING) {
                    references.add(keys.toConfig().getString("image"));
                }
            }
        }
        return List.copyOf(references);
    }

    /** Returns {@link #NONE} for a text without a lock. */
    public static ImageLock read(String serviceConf) throws PackingException {
        return read(root(serviceConf));
    }

    public static ImageLock read(ConfigObject root) throws PackingException {
        if (!root.containsKey(KEY)) {
            return NONE;
        }
        try {
            Config lock = root.toConfig().getConfig(KEY);
            Map<String, Entry> images = new TreeMap<>();
            for (String reference : lock.root().keySet()) {
                images.put(reference, entry(lock.getConfig(ConfigUtil.quoteString(reference))));
            }
            return new ImageLock(images);
        } catch (ConfigException e) {
            throw damaged(e.getMessage());
        }
    }

    /** Returns the text with this lock in the place of any earlier one. Its lines keep their numbers. */
    public String addedTo(String serviceConf) {
        return ServiceConfText.with(serviceConf, KEY, block(images, Entry::text));
    }

    /**
     * The name of the volume for a {@code VOLUME}, such as {@code var-lib-mysql}. It depends only on the path, so every version
     * of an image finds its data. A name that does not spell the whole path ends with a checksum of it.
     */
    public static String volumeName(String path) {
        String normal = normalized(path);
        String name = normal.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
        if (!name.isEmpty() && name.length() <= MAX_NAME_CHARS && normal.equals("/" + name.replace('-', '/'))) {
            return name;
        }
        CRC32 checksum = new CRC32();
        checksum.update(normal.getBytes(StandardCharsets.UTF_8));
        String end = "-" + HexFormat.of().toHexDigits((short) checksum.getValue());
        return (name.isEmpty() ? "volume" : name.substring(0, Math.min(name.length(), MAX_NAME_CHARS - end.length()))) + end;
    }

    /** An absolute path without empty parts and single dots. */
    public static String normalized(String path) {
        return Stream.of(path.split("/")).filter(part -> !part.isEmpty() && !part.equals("."))
                .collect(Collectors.joining("/", "/", ""));
    }

    private static Entry entry(Config keys) throws PackingException {
        Config stored = keys.getConfig("manifests");
        Map<String, String> manifests = new TreeMap<>();
        stored.root().keySet().forEach(name -> manifests.put(name, stored.getString(ConfigUtil.quoteString(name))));
        String digest = keys.getString("digest");
        if (!Stream.concat(Stream.of(digest), manifests.values().stream()).allMatch(DIGEST.asMatchPredicate())) {
            throw damaged("a digest is sha256: and 64 hexadecimal digits");
        }
        if (manifests.isEmpty() || manifests.size() > MAX_ARCHITECTURES
                || !manifests.keySet().stream().allMatch(ARCHITECTURE.asMatchPredicate())) {
            throw damaged("an image has 1 to " + MAX_ARCHITECTURES + " architectures such as amd64");
        }
        return new Entry(digest, manifests, keys.getStringList("volumes"), keys.getIntList("ports"));
    }

    private static <T> String block(Map<String, T> values, Function<T, String> text) {
        return values.entrySet().stream()
                .map(entry -> ConfigUtil.quoteString(entry.getKey()) + " = " + text.apply(entry.getValue()))
                .collect(Collectors.joining(", ", "{ ", " }"));
    }

    private static ConfigObject root(String serviceConf) throws PackingException {
        try {
            return ServiceConfText.parse(serviceConf, "service.conf");
        } catch (ConfigException e) {
            throw new PackingException(e.getMessage());
        }
    }

    private static PackingException damaged(String why) {
        return new PackingException("'" + KEY + "' is damaged (" + why + "); remove it, because 'lazuli deploy' writes it");
    }
}
