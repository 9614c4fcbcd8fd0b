package io.lazuli.admin.access;

import io.lazuli.admin.tokens.TokenText;
import io.lazuli.kernel.Clock;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/** Random codes that stand for a value for a short time, in this node's memory. For one event loop. */
final class ShortLivedCodes<T> {

    /** The oldest gives way to one more. */
    private static final int MAX_CODES = 4_096;
    private static final int CODE_BYTES = 24;

    private record Entry<T>(T value, long madeNanos) {}

    private final Duration lifetime;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();
    /** By their hashes, so that the time of a lookup tells nothing of a code. */
    private final SequencedMap<String, Entry<T>> entries = new LinkedHashMap<>();

    ShortLivedCodes(Duration lifetime, Clock clock) {
        this.lifetime = lifetime;
        this.clock = clock;
    }

    String add(T value) {
        while (entries.size() >= MAX_CODES || !entries.isEmpty() && !isValid(entries.firstEntry().getValue())) {
            entries.pollFirstEntry();
        }
        byte[] bytes = new byte[CODE_BYTES];
        random.nextBytes(bytes);
        String code = HexFormat.of().formatHex(bytes);
        entries.put(TokenText.hash(code), new Entry<>(value, clock.nanos()));
        return code;
    }

    Optional<T> get(String code) {
        return Optional.ofNullable(entries.get(TokenText.hash(code))).filter(this::isValid).map(Entry::value);
    }

    /** As {@link #get}, and the code counts no more. */
    Optional<T> take(String code) {
        return Optional.ofNullable(entries.remove(TokenText.hash(code))).filter(this::isValid).map(Entry::value);
    }

    private boolean isValid(Entry<T> entry) {
        return clock.nanos() - entry.madeNanos() < lifetime.toNanos();
    }
}
