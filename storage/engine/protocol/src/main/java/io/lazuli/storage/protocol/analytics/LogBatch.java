package io.lazuli.storage.protocol.analytics;

import io.lazuli.security.SigningKey;
import io.lazuli.security.StorageService;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The entries that become one blob. One thread at a time. */
final class LogBatch {

    /**
     * What the entries of a blob have in common.
     *
     * @param keys of the account; they tell it from a later one of its name
     * @param hour in which the requests have ended
     */
    record Target(String account, List<SigningKey> keys, StorageService service, Instant hour, String version) {}

    private static final int MAX_ATTEMPTS = 5;

    private final Target target;
    private final ByteArrayOutputStream lines = new ByteArrayOutputStream();
    private final Set<LoggedOperations.Type> types = EnumSet.noneOf(LoggedOperations.Type.class);
    private Instant first = Instant.MAX;
    private Instant last = Instant.MIN;
    private int failures;

    LogBatch(Target target) {
        this.target = target;
    }

    Target target() {
        return target;
    }

    void add(LogEntry entry, byte[] line) {
        lines.writeBytes(line);
        types.add(entry.type());
        first = entry.started().isBefore(first) ? entry.started() : first;
        last = entry.started().isAfter(last) ? entry.started() : last;
    }

    int sizeBytes() {
        return lines.size();
    }

    byte[] content() {
        return lines.toByteArray();
    }

    Map<String, String> metadata() {
        return Map.of(
                "LogType", types.stream().map(type -> type.name().toLowerCase(Locale.ROOT)).collect(Collectors.joining(",")),
                "StartTime", first.truncatedTo(ChronoUnit.SECONDS).toString(),
                "EndTime", last.truncatedTo(ChronoUnit.SECONDS).toString(),
                "LogVersion", target.version());
    }

    /** Counts a failed write, and tells whether another may follow. */
    boolean failed() {
        return ++failures < MAX_ATTEMPTS;
    }
}
