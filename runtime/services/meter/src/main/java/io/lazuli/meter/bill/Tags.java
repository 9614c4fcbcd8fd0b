package io.lazuli.meter.bill;

import io.lazuli.meter.MeterException;
import io.lazuli.meter.project.Payer;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The tags of accounts and deployments. A change applies to its whole month and to those after it.
 *
 * @param owners by holding ({@link Payer}), then by the month of a change, all tags from then on
 */
public record Tags(SortedMap<String, NavigableMap<String, Map<String, String>>> owners) {
    private static final int MAX_PER_OWNER = 50;
    private static final int MAX_KEY_CHARS = 64;
    private static final int MAX_VALUE_CHARS = 256;

    static Tags none() {
        return new Tags(new TreeMap<>());
    }

    public Map<String, String> of(String owner, YearMonth month) {
        return Optional.ofNullable(owners.get(owner)).map(history -> history.floorEntry(month.toString()))
                .map(Map.Entry::getValue).orElse(Map.of());
    }

    /** Of all owners that have some. */
    public Map<String, Map<String, String>> in(YearMonth month) {
        Map<String, Map<String, String>> all = new TreeMap<>();
        owners.keySet().forEach(owner -> all.put(owner, of(owner, month)));
        all.values().removeIf(Map::isEmpty);
        return all;
    }

    /** Each change is {@code key=value}, or {@code key=} to remove the tag. */
    Tags with(String holding, List<String> changes, YearMonth month) {
        Map<String, String> tags = new TreeMap<>(of(holding, month));
        changes.stream().map(Tags::parse).forEach(tag -> tags.put(tag.getKey(), tag.getValue()));
        tags.values().removeIf(String::isEmpty);
        if (tags.size() > MAX_PER_OWNER) {
            throw MeterException.invalid(Payer.ownerOf(holding) + " can have at most " + MAX_PER_OWNER + " tags");
        }
        return replacing(holding, tags, month);
    }

    Tags replacing(String holding, Map<String, String> tags, YearMonth month) {
        Tags changed = new Tags(new TreeMap<>(owners));
        NavigableMap<String, Map<String, String>> history =
                new TreeMap<>(owners.getOrDefault(holding, new TreeMap<>()).headMap(month.toString()));
        history.put(month.toString(), tags);
        changed.owners.put(holding, history);
        return changed;
    }

    static Map.Entry<String, String> parse(String tag) {
        String[] parts = tag.split("=", 2);
        if (parts.length < 2) {
            throw MeterException.invalid("'" + tag + "' is not a tag such as team=shop");
        }
        String value = parts[1].strip();
        if (value.length() > MAX_VALUE_CHARS || value.chars().anyMatch(Character::isISOControl)) {
            throw MeterException.invalid("a tag's value has at most " + MAX_VALUE_CHARS + " characters, all printable");
        }
        return Map.entry(key(parts[0]), value);
    }

    /** Keys ignore case. */
    static String key(String text) {
        String key = text.strip().toLowerCase(Locale.ROOT);
        if (key.length() > MAX_KEY_CHARS || !key.matches("[\\p{L}\\p{M}\\p{N}_.:/ -]+")) {
            throw MeterException.invalid("'" + text + "' is not a tag's key: 1 to " + MAX_KEY_CHARS
                    + " letters, digits, spaces or _.:/-");
        }
        return key;
    }
}
