package io.lazuli.cli.importing;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the locale of a dumped database with that of the one that is filled. */
final class DumpLocale {

    /** The column of a provider's locale has another name from version 17 on. */
    static final String OF_TARGET = """
            select coalesce(j ->> 'datlocale', j ->> 'daticulocale', case datctype when 'C' then 'C' else 'C.UTF-8' end)
            from pg_database d, to_jsonb(d) j where datname = current_database()""";

    private DumpLocale() {}

    /** The locale of that CREATE DATABASE, if it sorts otherwise or knows other letters. */
    static Optional<String> differing(DumpStatement sql, String target) {
        boolean knowsLetters = option(sql, "LC_CTYPE", "LOCALE").filter(name -> !normal(name).equals("c")).isPresent();
        return option(sql, "ICU_LOCALE", "BUILTIN_LOCALE", "LC_COLLATE", "LOCALE")
                .map(name -> normal(name).equals("c") && knowsLetters ? "C.UTF-8" : name)
                .filter(name -> !normal(name).equals(normal(target)));
    }

    private static Optional<String> option(DumpStatement sql, String... byRank) {
        return Stream.of(byRank).flatMap(option -> IntStream.range(0, sql.words().size())
                .filter(at -> sql.has(at, option) && sql.has(at + 1, "=") && sql.has(at + 2, "'"))
                .mapToObj(at -> sql.name(at + 2))).findFirst();
    }

    /** {@code de_DE.UTF-8} and {@code de-DE} are alike, but {@code C.UTF-8} and {@code C} are not. */
    private static String normal(String name) {
        return name.toLowerCase(Locale.ROOT).replaceFirst("^posix", "c").replaceFirst("^c\\..*", "unicode")
                .replaceFirst("\\..*", "").replace('_', '-');
    }
}
