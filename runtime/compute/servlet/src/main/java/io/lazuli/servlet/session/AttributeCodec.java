package io.lazuli.servlet.session;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.lang.reflect.Proxy;
import java.util.ConcurrentModificationException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serializes the attributes of sessions with the application's classes, and names each kind of failure once. Any thread. */
final class AttributeCodec {

    private static final Logger LOG = LoggerFactory.getLogger(AttributeCodec.class);
    private static final int MAX_WARNINGS = 1_000;
    private static final int MAX_TRIES = 3;

    private final Set<String> warnings = ConcurrentHashMap.newKeySet();

    /**
     * Empty if the value cannot be serialized.
     *
     * @param earlier stands in for a value that another request keeps changing. That request will store it
     */
    Optional<byte[]> encode(String name, Object value, Optional<byte[]> earlier) {
        for (int tries = 1; ; tries++) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(value);
            } catch (ConcurrentModificationException e) {
                if (tries == MAX_TRIES) {
                    return earlier;
                }
                continue;
            } catch (IOException | RuntimeException | LinkageError | StackOverflowError e) {
                warnOnce("the session attribute '" + name + "' is not stored, so it stays with this instance: " + e);
                return Optional.empty();
            }
            return Optional.of(bytes.toByteArray());
        }
    }

    /** The thread's context class loader is the application's. */
    Object decode(String name, byte[] bytes) throws UnreadableSessionException {
        try (ObjectInputStream in = new OfApplication(bytes)) {
            return Objects.requireNonNull(in.readObject(), "it resolves to null");
        } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError | StackOverflowError e) {
            throw new UnreadableSessionException("its attribute '" + name + "' cannot be read", e);
        }
    }

    void warnOnce(String line) {
        if (warnings.size() < MAX_WARNINGS && warnings.add(line)) {
            LOG.warn("{}", line);
        }
    }

    /** The container's own classes come second. A login by form is one of them. */
    private static final class OfApplication extends ObjectInputStream {

        OfApplication(byte[] bytes) throws IOException {
            super(new ByteArrayInputStream(bytes));
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass type) throws IOException, ClassNotFoundException {
            try {
                return Class.forName(type.getName(), false, Thread.currentThread().getContextClassLoader());
            } catch (ClassNotFoundException e) {
                return super.resolveClass(type);
            }
        }

        @Override
        @SuppressWarnings("deprecation") // The stream needs the class, not an instance.
        protected Class<?> resolveProxyClass(String[] interfaces) throws ClassNotFoundException {
            ClassLoader loader = Thread.currentThread().getContextClassLoader();
            Class<?>[] types = new Class<?>[interfaces.length];
            for (int i = 0; i < types.length; i++) {
                types[i] = Class.forName(interfaces[i], false, loader);
            }
            return Proxy.getProxyClass(loader, types);
        }
    }
}
