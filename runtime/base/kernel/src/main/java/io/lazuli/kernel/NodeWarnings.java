package io.lazuli.kernel;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What is wrong with this node, in words for its operator: {@code lazuli status} shows it. Each cause has one warning
 * at a time, which the part that raised it replaces or clears. Nothing is kept over a restart. Any thread may use it.
 */
public final class NodeWarnings {

    private static final Logger LOG = LoggerFactory.getLogger(NodeWarnings.class);

    private final Map<String, String> textsByCause = new ConcurrentSkipListMap<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /**
     * Says once in the log what is wrong, and shows it until {@link #clear}.
     *
     * @param cause a constant of the part that raises it, for example {@code clock}
     * @param text one line: what is wrong, what it means, what to do
     */
    public void raise(String cause, String text) {
        if (!Objects.equals(textsByCause.put(cause, text), text)) {
            LOG.warn("{}", text);
            listeners.forEach(Runnable::run);
        }
    }

    /** Does nothing if the cause has no warning. */
    public void clear(String cause) {
        String text = textsByCause.remove(cause);
        if (text != null) {
            LOG.info("no longer so: {}", text);
            listeners.forEach(Runnable::run);
        }
    }

    /** The texts in the order of their causes. */
    public List<String> current() {
        return List.copyOf(textsByCause.values());
    }

    /** Calls {@code listener} after each change, on the thread that made it. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }
}
