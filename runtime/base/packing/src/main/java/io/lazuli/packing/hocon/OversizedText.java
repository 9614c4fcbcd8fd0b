package io.lazuli.packing.hocon;

import com.typesafe.config.ConfigObject;
import io.lazuli.kernel.files.Sha256;
import io.lazuli.packing.input.StoredInput;
import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * A stored text that is beyond the {@link HoconLimits}. A process resolves one such text at a time, and keeps the result while
 * its heap has room. The readers of one text take turns, so many requests neither multiply its heap nor delay another text.
 */
final class OversizedText {

    /** No team can add to these, because new texts are refused. */
    private static final Map<String, OversizedText> BY_DIGEST = new ConcurrentHashMap<>();
    private static final Lock RESOLVING = new ReentrantLock(true);

    private final Lock reading = new ReentrantLock(true);
    /** Guarded by {@link #reading}. */
    private SoftReference<ConfigObject> resolved = new SoftReference<>(null);

    private OversizedText() {}

    static Optional<OversizedText> known(String text) {
        return BY_DIGEST.isEmpty() ? Optional.empty() : Optional.ofNullable(BY_DIGEST.get(Sha256.of(text)));
    }

    static OversizedText of(String text) {
        return BY_DIGEST.computeIfAbsent(Sha256.of(text), any -> new OversizedText());
    }

    /** The turn lasts until the thread's {@link StoredInput} is closed, since what is made of the result can be large too. */
    ConfigObject read(Supplier<ConfigObject> resolver) {
        BoundedHocon.acquire(reading);
        StoredInput.onClose(reading::unlock);
        ConfigObject root = resolved.get();
        if (root == null) {
            root = BoundedHocon.inTurn(RESOLVING, resolver);
            resolved = new SoftReference<>(root);
        }
        return root;
    }
}
