package io.lazuli.database.model;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of PostgreSQL that the owner of a database can change. */
public enum ServerSetting {
    /** Of users. The cloud's own connections come on top. */
    MAX_CONNECTIONS(Kind.COUNT, 1, true),
    SHARED_BUFFERS(Kind.MEMORY, 1 << 20, true),
    WORK_MEM(Kind.MEMORY, 64 << 10, false),
    MAINTENANCE_WORK_MEM(Kind.MEMORY, 1 << 20, false),
    EFFECTIVE_CACHE_SIZE(Kind.MEMORY, 1 << 20, false),
    HOT_STANDBY_FEEDBACK(Kind.SWITCH, 0, false),
    LOG_MIN_DURATION_STATEMENT(Kind.DURATION, 0, false),
    LOG_LOCK_WAITS(Kind.SWITCH, 0, false);

    /** What the cloud allows each server. */
    public record Limits(int connections, long memoryBytes) {}

    private enum Kind { COUNT, MEMORY, DURATION, SWITCH }

    /** @param spellings in lower case, as a regular expression */
    private record Unit(String name, long size, String spellings) {}

    private static final Pattern AMOUNT = Pattern.compile("(\\d{1,15}(?:\\.\\d{1,6})?)\\s*([a-z]*)");
    private static final long MAX_MEMORY_BYTES = 1L << 40;
    private static final long MAX_DURATION_MILLIS = 86_400_000;
    private static final List<Unit> NO_UNITS = List.of(new Unit("", 1, ""));
    private static final List<Unit> MEMORY_UNITS = List.of(new Unit("TB", 1L << 40, "t(i?b)?"),
            new Unit("GB", 1L << 30, "g(i?b)?"), new Unit("MB", 1L << 20, "m(i?b)?"), new Unit("kB", 1L << 10, "k(i?b)?"));
    private static final List<Unit> TIME_UNITS = List.of(new Unit("h", 3_600_000, "h"), new Unit("min", 60_000, "m(in)?"),
            new Unit("s", 1_000, "s(ec)?"), new Unit("ms", 1, "(ms)?"));

    private final Kind kind;
    private final long minimum;
    private final boolean needsRestart;

    ServerSetting(Kind kind, long minimum, boolean needsRestart) {
        this.kind = kind;
        this.minimum = minimum;
        this.needsRestart = needsRestart;
    }

    /**
     * It takes any letter case, and hyphens for underscores.
     *
     * @throws DatabaseException if it is not on the list
     */
    public static ServerSetting of(String key) {
        return Stream.of(values()).filter(setting -> setting.name().equalsIgnoreCase(key.strip().replace('-', '_'))).findAny()
                .orElseThrow(() -> invalid("'" + key + "' is not among the settings of a database: "
                        + Stream.of(values()).map(ServerSetting::key).collect(Collectors.joining(", "))
                        + ". The owner changes what a session can set by ALTER DATABASE ... SET"));
    }

    /** As PostgreSQL names it. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    public boolean needsRestart() {
        return needsRestart;
    }

    /**
     * Gives the value as PostgreSQL writes it.
     *
     * @throws DatabaseException if it is malformed, or beyond the limits
     */
    public String normalized(String value, Limits limits) {
        String text = value.strip().replaceFirst("^'(.*)'$", "$1").toLowerCase(Locale.ROOT);
        return switch (kind) {
            case COUNT -> amount(text, NO_UNITS, limits.connections(), "(lazuli.database.limits.connections)");
            case MEMORY -> this == EFFECTIVE_CACHE_SIZE ? amount(text, MEMORY_UNITS, MAX_MEMORY_BYTES, "with its unit")
                    : amount(text, MEMORY_UNITS, limits.memoryBytes(), "(lazuli.database.limits.memory), with its unit");
            case DURATION -> text.matches("-1|off") ? "-1" : amount(text, TIME_UNITS, MAX_DURATION_MILLIS, "or off");
            case SWITCH -> {
                if (!text.matches("on|true|yes|1|off|false|no|0")) {
                    throw invalid(key() + " must be on or off, not '" + value + "'");
                }
                yield text.matches("on|true|yes|1") ? "on" : "off";
            }
        };
    }

    private String amount(String text, List<Unit> units, long maximum, String hint) {
        Matcher parts = AMOUNT.matcher(text);
        return units.stream().filter(unit -> parts.matches() && parts.group(2).matches(unit.spellings())).findFirst()
                .map(unit -> new BigDecimal(parts.group(1)).multiply(BigDecimal.valueOf(unit.size())))
                .filter(amount -> amount.compareTo(BigDecimal.valueOf(minimum)) >= 0
                        && amount.compareTo(BigDecimal.valueOf(maximum)) <= 0)
                .map(amount -> written(amount.setScale(0, RoundingMode.DOWN).longValue(), units))
                .orElseThrow(() -> invalid(key() + " must be from " + written(minimum, units) + " to " + written(maximum, units)
                        + " " + hint + ", not '" + text + "'"));
    }

    /** In the largest unit that loses nothing, else in the smallest. */
    private static String written(long amount, List<Unit> units) {
        Unit unit = units.stream().filter(each -> amount > 0 && amount % each.size() == 0).findFirst().orElse(units.getLast());
        return amount / unit.size() + unit.name();
    }

    private static DatabaseException invalid(String message) {
        return new DatabaseException(DatabaseException.Reason.INVALID, message);
    }
}
