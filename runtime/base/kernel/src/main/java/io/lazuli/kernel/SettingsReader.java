package io.lazuli.kernel;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueType;
import io.lazuli.kernel.config.AmbiguousTextException;
import io.lazuli.kernel.config.Quantity;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Reads configuration once, at the edge, into immutable settings records, so that a wrong value stops the start with one
 * clear line and never surfaces later. Owns no state but the configuration and the prefix that keys are relative to.
 *
 * <p>Every method throws {@link SettingsException} with the key's full name and what is allowed. Ranges are inclusive.
 */
public class SettingsReader {

    private final Config config;
    private final String prefix;

    /** Reads keys by their full name. */
    public SettingsReader(Config config) {
        this(config, "");
    }

    /** @param prefix the path that keys are relative to, with a dot at its end */
    protected SettingsReader(Config config, String prefix) {
        this.config = config;
        this.prefix = prefix;
    }

    /** A reader whose keys are relative to {@code path}; its errors still carry full names. */
    public SettingsReader under(String path) {
        return new SettingsReader(config, prefix + path + ".");
    }

    public boolean has(String key) {
        return config.hasPath(prefix + key);
    }

    /** A string that is not blank. */
    public String string(String key) {
        String value = read(key, "a string", config::getString);
        if (value.isBlank()) {
            throw wrong(key, "must not be empty");
        }
        return value;
    }

    /** A string that may be empty. */
    public String stringOrEmpty(String key) {
        return read(key, "a string", config::getString);
    }

    public String oneOf(String key, String... allowed) {
        String value = read(key, "one of " + String.join(", ", allowed), config::getString);
        if (!List.of(allowed).contains(value)) {
            throw wrong(key, "must be one of " + String.join(", ", allowed) + ", not '" + value + "'");
        }
        return value;
    }

    public int intIn(String key, int min, int max) {
        return (int) within(key, Quantity.COUNT, wholeNumber(key), min, max, "");
    }

    public long longIn(String key, long min, long max) {
        return within(key, Quantity.COUNT, wholeNumber(key), min, max, "");
    }

    /** A duration such as {@code 500ms} or {@code 30s}, in milliseconds; a part of a millisecond is refused. */
    public long millisIn(String key, long minMillis, long maxMillis) {
        long nanos = quantity(key, Quantity.DURATION, "a duration such as 500 ms, 30 s, 2 min, 1 h or 7 days",
                (plain, path) -> plain.getDuration(path, TimeUnit.NANOSECONDS));
        if (nanos % 1_000_000 != 0) {
            throw wrong(key, "must be a whole number of milliseconds");
        }
        return within(key, Quantity.DURATION, nanos / 1_000_000, minMillis, maxMillis, " ms");
    }

    /** A size such as {@code 64 KiB} or {@code 128 MiB}, in bytes. */
    public long bytesIn(String key, long minBytes, long maxBytes) {
        long bytes = quantity(key, Quantity.SIZE, "a size such as 64 KiB, 512M or 1.5 GiB", Quantity::bytes);
        return within(key, Quantity.SIZE, bytes, minBytes, maxBytes, " bytes");
    }

    public boolean bool(String key) {
        return read(key, "true or false", config::getBoolean);
    }

    public List<String> strings(String key) {
        return List.copyOf(read(key, "a list of strings", config::getStringList));
    }

    public boolean isList(String key) {
        return has(key) && config.getValue(prefix + key).valueType() == ConfigValueType.LIST;
    }

    /** A list of strings, or one string without brackets. */
    public List<String> stringOrStrings(String key) {
        return isList(key) ? strings(key) : List.of(string(key));
    }

    /** An object of strings. Its names may have dots, with or without quotation marks. */
    public Map<String, String> stringsByName(String key) {
        return read(key, "an object of strings", path -> {
            Config object = config.getConfig(path);
            Map<String, String> strings = new TreeMap<>();
            object.entrySet().forEach(entry ->
                    strings.put(String.join(".", ConfigUtil.splitPath(entry.getKey())), object.getString(entry.getKey())));
            return strings;
        });
    }

    /** For checks of a caller's own: an exception that names {@code key} in full. */
    public SettingsException wrong(String key, String problem) {
        return new SettingsException(prefix + key, problem);
    }

    private long wholeNumber(String key) {
        Number number = quantity(key, Quantity.COUNT, "a whole number", Config::getNumber);
        if (number instanceof Double && number.doubleValue() != number.longValue()) {
            throw wrong(key, "must be a whole number, not " + number + doubt(key, Quantity.COUNT));
        }
        return number.longValue();
    }

    private long within(String key, Quantity kind, long value, long min, long max, String unit) {
        if (value < min || value > max) {
            throw wrong(key, "must be within " + min + ".." + max + unit + ", not " + value + doubt(key, kind));
        }
        return value;
    }

    private String doubt(String key, Quantity kind) {
        return kind.doubt(config, prefix + key).map(doubt -> "; " + doubt).orElse("");
    }

    private <T> T quantity(String key, Quantity kind, String expected, BiFunction<Config, String, T> reading) {
        return read(key, expected, path -> {
            try {
                return reading.apply(kind.plain(config, path), path);
            } catch (AmbiguousTextException e) {
                throw wrong(key, e.getMessage());
            } catch (ConfigException.BadValue e) {
                // The library's message lists only its own units.
                throw wrong(key, "must be " + expected + ", not '" + config.getString(path) + "'");
            }
        });
    }

    private <T> T read(String key, String expected, Function<String, T> reading) {
        try {
            return reading.apply(prefix + key);
        } catch (ConfigException.Missing e) {
            throw wrong(key, "is missing; it must be " + expected);
        } catch (ConfigException e) {
            throw wrong(key, "must be " + expected + (e.getMessage() == null ? "" : " (" + e.getMessage() + ")"));
        }
    }
}
