package io.lazuli.kernel.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Parses a configuration file in any {@link TextEncoding}. The library by itself reads only UTF-8. */
public final class ConfigFile {

    /** A string needs no closing quote. Else the search would begin again at each escaped one, in quadratic time. */
    private static final Pattern STRING_COMMENT_OR_NUMBER = Pattern.compile(
            "\"{3}(?s:.*?)\"{3,}|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"?|(?:#|//).*+"
            + "|([=:]\\h*+)(\\d[\\d.]*+(?:,\\d[\\d.]*+)++(?:\\h*+[A-Za-z]++)?+)(?=\\h*+(?:[,}#\\r\\n]|//|\\z))");

    private ConfigFile() {}

    /** The unresolved content. Throws a {@link ConfigException} if the file cannot be read or parsed. */
    public static Config parse(Path file) {
        try {
            return TextEncoding.wide(file).isEmpty() ? parseUtf8(file) : parseAsText(file);
        } catch (IOException e) {
            throw new ConfigException.Generic(e.toString(), e);
        } catch (ConfigException.Parse e) {
            throw withEncoding(e);
        }
    }

    private static Config parseUtf8(Path file) throws IOException {
        try {
            return ConfigFactory.parseFile(file.toFile());
        } catch (ConfigException.Parse e) {
            String text = TextEncoding.decode(Files.readAllBytes(file));
            if (withQuotedCommas(text).equals(text)) {
                throw e;
            }
            return parseAsText(file);
        }
    }

    private static Config parseAsText(Path file) throws IOException {
        return parse(TextEncoding.decode(Files.readAllBytes(file)),
                ConfigParseOptions.defaults().setOriginDescription(file.toString()).setIncluder(new Siblings(file)));
    }

    /** Parses HOCON, and also takes a value such as {@code 1,5G}, which for HOCON ends at its comma. */
    public static Config parse(String text, ConfigParseOptions options) {
        return parse(text, each -> ConfigFactory.parseString(each, options));
    }

    /** The same with another parser, which may be called twice. */
    public static <T> T parse(String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (ConfigException.Parse e) {
            return parser.apply(withQuotedCommas(text));
        }
    }

    private static String withQuotedCommas(String text) {
        return STRING_COMMENT_OR_NUMBER.matcher(text).replaceAll(found -> found.group(2) == null ? "$0" : "$1\"$2\"");
    }

    private static ConfigException withEncoding(ConfigException.Parse failure) {
        String included = failure.origin() == null ? null : failure.origin().filename();
        try {
            Optional<Charset> wide = included == null ? Optional.empty() : TextEncoding.wide(Path.of(included));
            return wide.isEmpty() ? failure
                    : new ConfigException.Generic(
                            "the included file " + included + " is in " + wide.get() + "; save it as UTF-8");
        } catch (IOException e) {
            return failure;
        }
    }

    /** A parsed string has no directory in which the library could look for included files. */
    private record Siblings(Path file) implements ConfigIncluder {

        @Override
        public ConfigIncluder withFallback(ConfigIncluder fallback) {
            return this;
        }

        @Override
        public ConfigObject include(ConfigIncludeContext context, String name) {
            ConfigParseOptions options = ConfigParseOptions.defaults().setAllowMissing(context.parseOptions().getAllowMissing());
            return ConfigFactory.parseFileAnySyntax(file.resolveSibling(name).toFile(), options).root();
        }
    }
}
