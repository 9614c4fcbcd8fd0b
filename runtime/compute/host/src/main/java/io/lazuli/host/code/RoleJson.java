package io.lazuli.host.code;

import io.lazuli.host.packages.RoleClassLoader;
import io.lazuli.role.EntityRef;
import io.lazuli.support.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Makes the {@link Json} of a run when it is first needed. Annotations count only for the Jackson that they were loaded with,
 * so a package that brings Jackson gets a codec that is linked to that one.
 */
final class RoleJson implements Supplier<Json> {

    private static final String CODEC_PACKAGE = "io.lazuli.support.jackson.";
    private static final ClassLoader HOST = RoleJson.class.getClassLoader();

    private final RoleClassLoader role;
    private final BiFunction<String, String, EntityRef<?>> entities;
    private Json json;

    RoleJson(RoleClassLoader role, BiFunction<String, String, EntityRef<?>> entities) {
        this.entities = entities;
        this.role = role;
    }

    @Override
    public synchronized Json get() {
        if (json == null) {
            ClassLoader codecs = role.hasJackson() ? new CodecLoader(role) : HOST;
            try {
                json = (Json) codecs.loadClass(CODEC_PACKAGE + "JacksonJson").getConstructor(ClassLoader.class, BiFunction.class)
                        .newInstance(role, entities);
            } catch (ReflectiveOperationException | LinkageError e) {
                throw new IllegalArgumentException("the package's Jackson does not fit; pack version 2.15 or newer, or none: "
                        + Objects.requireNonNullElse(e.getCause(), e), e);
            }
        }
        return json;
    }

    /** Adds the codec to a package, and the parts of Jackson that the package lacks. */
    private static final class CodecLoader extends ClassLoader {

        CodecLoader(RoleClassLoader role) {
            super(role.getName() + "-json", role);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (!name.startsWith(CODEC_PACKAGE) && !name.startsWith("com.fasterxml.jackson.")) {
                return HOST.loadClass(name);
            }
            try (InputStream file = HOST.getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (file == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = file.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
