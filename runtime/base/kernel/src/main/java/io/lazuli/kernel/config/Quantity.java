package io.lazuli.kernel.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A kind of value in a configuration file. What HOCON reads keeps its meaning, because files and packages that are stored are
 * read again. Such a value can only be {@linkplain #doubt doubted}. Other forms are {@linkplain #plain rewritten} for HOCON.
 */
public enum Quantity {
    COUNT, DURATION, SIZE;

    /** The forms of the defaults, with versions and addresses. A closer look at them would slow each start of a node. */
    private static final Pattern USUAL =
            Pattern.compile("\\d+(\\.\\d+)? ?(|b|ms|s|m|h|d|[KMG]iB|(millisecond|second|minute|hour|day)s?)|[\\d.]+\\.\\d\\d?");

    private static final int MAX_SIZE_CHARS = 1_000;
    private static final Pattern HUGE_EXPONENT = Pattern.compile("[eE][-+]?0*+\\p{Nd}{4}");

    /** As {@link Config#getBytes}, which would compute all digits of a size such as {@code 1e999999999 M}. */
    public static long bytes(Config config, String path) {
        String text = config.getString(path);
        if (text.length() > MAX_SIZE_CHARS || HUGE_EXPONENT.matcher(text).find()) {
            throw new ConfigException.BadValue(config.getValue(path).origin(), path, "the size has too many digits");
        }
        return config.getBytes(path);
    }

    /** The kind of a key that has this default. */
    public static Optional<Quantity> ofDefault(ConfigValue value) {
        if (value.unwrapped() instanceof Integer || value.unwrapped() instanceof Long) {
            return Optional.of(COUNT);
        }
        return value.unwrapped() instanceof String text && text.matches("[\\d.]+ ?[A-Za-z]+")
                ? List.of(DURATION, SIZE).stream().filter(kind -> kind.isPlain(value.atKey("v"), "v")).findFirst()
                : Optional.empty();
    }

    /**
     * A resolved configuration with all quantities in HOCON's forms, for Pekko and others that read it directly.
     *
     * @param defaults tell the kinds of the keys; resolved, and only asked for if a value is unusual
     * @throws ConfigException if a value is ambiguous
     */
    public static Config allPlain(Config config, Supplier<Config> defaults) {
        List<String> unusual = new ArrayList<>();
        collectUnusual(config.root(), new ArrayList<>(), unusual);
        Config plain = config;
        Config known = unusual.isEmpty() ? null : defaults.get();
        for (String path : unusual) {
            Optional<Quantity> kind = known.hasPath(path) ? ofDefault(known.getValue(path)) : Optional.empty();
            try {
                plain = kind.isPresent() ? kind.get().plain(plain, path) : plain;
            } catch (AmbiguousTextException e) {
                throw new ConfigException.BadValue(config.getValue(path).origin(), path, e.getMessage(), e);
            }
        }
        return plain;
    }

    private static void collectUnusual(ConfigObject object, List<String> keys, List<String> paths) {
        object.forEach((key, value) -> {
            keys.add(key);
            if (value instanceof ConfigObject inner) {
                collectUnusual(inner, keys, paths);
            } else if (value.unwrapped() instanceof String text && !text.isEmpty() && Character.isDigit(text.charAt(0))
                    && !USUAL.matcher(text).matches() && isRewritten(value.atKey("v"))) {
                paths.add(ConfigUtil.joinPath(keys));
            }
            keys.removeLast();
        });
    }

    private static boolean isRewritten(Config value) {
        try {
            return List.of(values()).stream().anyMatch(kind -> kind.rewritten(value.getString("v")).isPresent())
                    && List.of(values()).stream().noneMatch(kind -> kind.isPlain(value, "v"));
        } catch (AmbiguousTextException e) {
            return List.of(values()).stream().noneMatch(kind -> kind.isPlain(value, "v"));
        }
    }

    /** Whether HOCON reads it, and so every earlier version of Lazuli. */
    public boolean isPlain(Config config, String path) {
        try {
            Object read = switch (this) {
                case COUNT -> config.getNumber(path);
                case DURATION -> config.getDuration(path);
                case SIZE -> bytes(config, path);
            };
            return read != null;
        } catch (ConfigException e) {
            return false;
        }
    }

    /**
     * The configuration with that value in HOCON's form. A value that is no quantity of this kind stays as it is.
     *
     * @throws AmbiguousTextException if HOCON does not read it, and it has two meanings
     */
    public Config plain(Config config, String path) {
        if (isPlain(config, path) || !config.hasPath(path) || !(config.getAnyRef(path) instanceof String text)) {
            return config;
        }
        return rewritten(text).map(value -> config.withValue(path,
                ConfigValueFactory.fromAnyRef(value).withOrigin(config.getValue(path).origin()))).orElse(config);
    }

    private Optional<Object> rewritten(String text) {
        return switch (this) {
            case COUNT -> Numbers.whole(text).stream().<Object>mapToObj(Long::valueOf).findFirst();
            case DURATION -> Durations.parse(text).map(length -> length.toMillis() + " ms");
            case SIZE -> Sizes.ofMemory(text, Long.MAX_VALUE).stream().<Object>mapToObj(bytes -> bytes + " B").findFirst();
        };
    }

    /** A warning if HOCON reads the value, but perhaps not as it was meant. */
    public Optional<String> doubt(Config config, String path) {
        if (!isPlain(config, path)) {
            return Optional.empty();
        }
        String text = config.getString(path).strip();
        if (text.length() > Numbers.MAX_CHARS) {
            return Optional.empty();
        }
        if (this == DURATION && text.matches("[1-9]\\d*")) {
            return Optional.of("'" + text + "' has no unit and counts as milliseconds; write " + text + " ms or " + text + " s");
        }
        try {
            Numbers.parse(text.replaceFirst("[\\h\\p{L}]+$", ""));
            return Optional.empty();
        } catch (AmbiguousTextException e) {
            return Optional.of(e.getMessage() + " (it counts as the latter)");
        }
    }
}
