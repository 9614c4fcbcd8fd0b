package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.config.Quantity;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the value of a key is read, and how {@code diff} shows it.
 *
 * @param description for the manual, in Markdown
 * @param limits of a number
 * @param shown gives texts by their keys, from a key and its value
 */
public record KeyType<T>(
        String description, Optional<Limits> limits, Reader<T> reader, BiFunction<String, T, Map<String, String>> shown) {

    static final long MIB = 1L << 20;
    static final KeyType<Boolean> FLAG = of("`true` or `false`", SettingsReader::bool, String::valueOf);
    /** Its keys have rows of their own, and it has no value besides them. */
    static final KeyType<String> BLOCK = text("a block", (role, key) -> "");

    /** Both ends are included. Durations are in milliseconds, and sizes in bytes. */
    public record Limits(Quantity quantity, long min, long max) {}

    /** It is asked only for a key that the role has. A wrong value gives a {@link SettingsException}, or the other one. */
    interface Reader<T> {
        T read(RoleDraft role, String key) throws InvalidPackageException;
    }

    /** An empty text is not shown. */
    static <T> KeyType<T> of(String description, Reader<T> reader, Function<T, String> text) {
        return new KeyType<>(description, Optional.empty(), reader,
                (key, value) -> text.apply(value).isEmpty() ? Map.of() : Map.of(key, text.apply(value)));
    }

    static KeyType<String> text(String description, Reader<String> reader) {
        return of(description, reader, text -> text);
    }

    static <E> KeyType<List<E>> list(String description, Reader<List<E>> reader, String separator) {
        return of(description, reader, items -> items.stream().map(Object::toString).collect(Collectors.joining(separator)));
    }

    /** Each entry is shown as {@code KEY.NAME}. */
    static <V> KeyType<Map<String, V>> entries(String description, Reader<Map<String, V>> reader, Function<V, String> text) {
        return new KeyType<>(description, Optional.empty(), reader, (key, entries) -> entries.entrySet().stream()
                .collect(Collectors.toMap(entry -> key + "." + entry.getKey(), entry -> text.apply(entry.getValue()))));
    }

    /** For a value that the parser takes from elsewhere, or derives. */
    static <T> KeyType<T> unread(String description) {
        return of(description, (role, key) -> {
            throw new IllegalStateException("the table does not read " + key);
        }, String::valueOf);
    }

    /** Each word stands for the value at its position. */
    static <T> KeyType<T> choice(List<T> values, String... words) {
        return of("`" + String.join("`, `", words) + "`",
                (role, key) -> values.get(List.of(words).indexOf(role.oneOf(key, words))), value -> words[values.indexOf(value)]);
    }

    /** The words are the names of the constants in lower case. */
    static <E extends Enum<E>> KeyType<E> choice(E[] constants) {
        return choice(List.of(constants),
                Stream.of(constants).map(constant -> constant.name().toLowerCase(Locale.ROOT)).toArray(String[]::new));
    }

    static KeyType<Integer> count(int min, int max) {
        return number(new Limits(Quantity.COUNT, min, max), (role, key) -> role.intIn(key, min, max), "");
    }

    static KeyType<Long> duration(long minMillis, long maxMillis) {
        return number(new Limits(Quantity.DURATION, minMillis, maxMillis),
                (role, key) -> role.millisIn(key, minMillis, maxMillis), " ms");
    }

    static KeyType<Long> bytes(long min, long max) {
        return number(new Limits(Quantity.SIZE, min, max), (role, key) -> role.bytesIn(key, min, max), " bytes");
    }

    /** The value is rounded down to whole MiB. */
    static KeyType<Integer> mebibytes(long min, long max) {
        return number(new Limits(Quantity.SIZE, min * MIB, max * MIB),
                (role, key) -> (int) (role.bytesIn(key, min * MIB, max * MIB) / MIB), " MiB");
    }

    private static <T> KeyType<T> number(Limits limits, Reader<T> reader, String unit) {
        return new KeyType<>("", Optional.of(limits), reader, (key, value) -> Map.of(key, value + unit));
    }

    KeyType<T> readBy(Reader<T> other) {
        return new KeyType<>(description, limits, other, shown);
    }

    KeyType<T> shownBy(BiFunction<String, T, Map<String, String>> other) {
        return new KeyType<>(description, limits, reader, other);
    }
}
