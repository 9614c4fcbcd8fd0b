package io.lazuli.cli.importing;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Derives SQL identifiers from file names and column headers. */
final class SqlIdentifiers {

    static final int MAX_BYTES = 63;

    private static final Set<String> SYSTEM_COLUMNS = Set.of("tableoid", "xmin", "cmin", "xmax", "cmax", "ctid");

    private SqlIdentifiers() {}

    static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** {@code Unit Price (EUR)} becomes {@code unit_price_eur}. */
    static String of(String text, String fallback) {
        String name = Normalizer.normalize(text, Normalizer.Form.NFC).toLowerCase(Locale.ROOT)
                .replaceAll("^[^\\p{L}\\p{Nd}_]+|[^\\p{L}\\p{M}\\p{Nd}_]+$", "").replaceAll("[^\\p{L}\\p{M}\\p{Nd}_]+", "_");
        return name.isEmpty() ? fallback : fitting(Character.isDigit(name.codePointAt(0)) ? "_" + name : name, "");
    }

    /** Returns unique identifiers. The second {@code id} is {@code id_2}, unless a later header is that. */
    static List<String> ofColumns(List<String> headers) {
        List<String> wanted = new ArrayList<>();
        for (String header : headers) {
            wanted.add(of(header, "column_" + (wanted.size() + 1)));
        }
        Set<String> reserved = Set.copyOf(wanted);
        Set<String> taken = new HashSet<>(SYSTEM_COLUMNS);
        List<String> names = new ArrayList<>();
        for (String first : wanted) {
            String name = first;
            for (int number = 2; taken.contains(name) || number > 2 && reserved.contains(name); number++) {
                name = fitting(first, "_" + number);
            }
            taken.add(name);
            names.add(name);
        }
        return names;
    }

    static int bytes(String name) {
        return name.getBytes(StandardCharsets.UTF_8).length;
    }

    private static String fitting(String name, String suffix) {
        int end = name.offsetByCodePoints(0, Math.min(MAX_BYTES, name.codePointCount(0, name.length())));
        while (bytes(name.substring(0, end) + suffix) > MAX_BYTES) {
            end = name.offsetByCodePoints(end, -1);
        }
        return name.substring(0, end) + suffix;
    }
}
