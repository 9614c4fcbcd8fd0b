package io.lazuli.packing;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.parser.ConfigDocumentFactory;
import io.lazuli.kernel.config.ConfigFile;
import io.lazuli.packing.hocon.BoundedHocon;
import io.lazuli.packing.hocon.HoconLimits;
import io.lazuli.packing.input.StoredInput;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.util.Map;
import java.util.TreeMap;

/** The text of a {@code service.conf}. It comes from a stranger, so it sees no files, variables or system properties. */
public final class ServiceConfText {

    private ServiceConfText() {}

    /** @throws ConfigException whose message begins with {@code origin}, also for a new text that expands too far */
    public static ConfigObject parse(String text, String origin) {
        return ConfigFile.parse(text, each -> parseHocon(each, origin));
    }

    /** The same within limits that also hold for a {@link StoredInput}. */
    public static ConfigObject parse(String text, String origin, HoconLimits limits) {
        return ConfigFile.parse(text, each -> BoundedHocon.parse(each, options(origin), limits));
    }

    /** Whether a valid text has a value such as {@code 1,5G}, which HOCON itself does not take. */
    public static boolean hasUnquotedComma(String text) {
        try {
            parseHocon(text, RoleFinder.SERVICE_CONF);
            return false;
        } catch (ConfigException.Parse e) {
            return true;
        }
    }

    private static ConfigObject parseHocon(String text, String origin) {
        return StoredInput.isOpen() ? BoundedHocon.parseStored(text, options(origin))
                : BoundedHocon.parse(text, options(origin), HoconLimits.FILE);
    }

    private static ConfigParseOptions options(String origin) {
        return ConfigParseOptions.defaults().setSyntax(ConfigSyntax.CONF).setOriginDescription(origin)
                .setIncluder(new NoIncludes());
    }

    /** The keys of each role, by its name. A node checks them. */
    public static Map<String, Config> roles(String text) throws PackingException {
        Map<String, Config> roles = new TreeMap<>();
        try {
            if (parse(text, RoleFinder.SERVICE_CONF).get("roles") instanceof ConfigObject all) {
                all.keySet().forEach(name -> roles.put(name, all.toConfig().getConfig(ConfigUtil.quoteString(name))));
            }
        } catch (ConfigException e) {
            throw new PackingException(e.getMessage());
        }
        return roles;
    }

    /** It is empty for a folder that has no such file. */
    public static ConfigObject ofSource(Tree tree) throws IOException, PackingException {
        String path = RoleFinder.SERVICE_CONFS.stream().filter(tree::isFile).findFirst().orElse(RoleFinder.SERVICE_CONF);
        try {
            return parse(tree.text(path).orElse(""), path);
        } catch (ConfigException e) {
            throw new PackingException(e.getMessage());
        }
    }

    /** Sets a key at the top of a valid text. The value is in HOCON. */
    public static String with(String text, String key, String value) {
        boolean inBraces = text.lines().map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith("//"))
                .limit(1).anyMatch(line -> line.startsWith("{"));
        if (inBraces) {
            return ConfigDocumentFactory.parseString(text).withValueText(key, value).render();
        }
        // Without the null, HOCON would merge the value with an earlier one.
        return text + "\n" + (text.contains(key) ? key + " = null\n" : "") + key + " = " + value + "\n";
    }

    /** A package's text must not make the node read files or addresses. */
    private static final class NoIncludes
            implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {

        @Override
        public ConfigIncluder withFallback(ConfigIncluder fallback) {
            return this;
        }

        @Override
        public ConfigObject include(ConfigIncludeContext context, String what) {
            throw refused(what);
        }

        @Override
        public ConfigObject includeFile(ConfigIncludeContext context, File what) {
            throw refused(what);
        }

        @Override
        public ConfigObject includeURL(ConfigIncludeContext context, URL what) {
            throw refused(what);
        }

        @Override
        public ConfigObject includeResources(ConfigIncludeContext context, String what) {
            throw refused(what);
        }

        private static ConfigException refused(Object what) {
            return new ConfigException.Generic("include is not allowed: '" + what + "'");
        }
    }
}
