package io.lazuli.host.packages;

import io.lazuli.packing.input.StoredInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Loads the classes of a package that the node only looks at, as a {@link RoleClassLoader} would. That one reads classes,
 * manifests and signatures of any size into the heap. This one reads only classes, within limits. For one thread.
 */
public final class InspectingClassLoader extends ClassLoader implements AutoCloseable {

    private static final int MAX_CLASS_BYTES = 8 << 20;
    private static final int MAX_ALL_BYTES = 32 << 20;
    /** An empty class takes memory too. */
    private static final int BYTES_PER_CLASS = 1 << 10;
    /** The JVM recurses for each superclass. */
    private static final int MAX_DEPTH = 64;
    private static final int FIRST_VERSIONED_RELEASE = 9;

    private final List<ZipFile> jars = new ArrayList<>();
    private final boolean ownActorSystem;
    private long loadedBytes;
    private int depth;

    InspectingClassLoader(RoleJars files) throws IOException {
        this(files, false);
    }

    /** @param ownActorSystem whether it finds the classes that an {@link OwnSystemClassLoader} would */
    InspectingClassLoader(RoleJars files, boolean ownActorSystem) throws IOException {
        super("validation", ClassLoader.getPlatformClassLoader());
        this.ownActorSystem = ownActorSystem;
        try {
            for (Path file : Stream.concat(Stream.of(files.jar()), files.libraries().stream()).toList()) {
                jars.add(new ZipFile(file.toFile()));
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Whether the code of a package would find this class. Blocks. */
    public static boolean finds(RoleJars jars, String className) {
        try (InspectingClassLoader loader = new InspectingClassLoader(jars)) {
            String path = pathOf(className);
            return RoleClassLoader.isShared(className) || loader.getResource(path) != null || loader.find(path).isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (ownActorSystem && OwnSystemClassLoader.isOfPekko(name)) {
            Class<?> ofCloud = OwnSystemClassLoader.ofCloud(name);
            return ofCloud != null ? ofCloud : super.loadClass(name, resolve);
        }
        boolean ofHost = RoleClassLoader.isShared(name) || (name.startsWith(RoleClassLoader.JACKSON_ANNOTATIONS)
                && RoleClassLoader.JACKSON_FILES.stream().allMatch(path -> find(path).isEmpty()));
        return ofHost ? RoleClassLoader.class.getClassLoader().loadClass(name) : super.loadClass(name, resolve);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        ClassFile file = find(pathOf(name)).orElseThrow(() -> new ClassNotFoundException(name));
        depth++;
        try (InputStream in = file.jar().getInputStream(file.entry())) {
            boolean limited = !StoredInput.isOpen();
            byte[] bytes = limited ? in.readNBytes(MAX_CLASS_BYTES + 1) : in.readAllBytes();
            loadedBytes += bytes.length + BYTES_PER_CLASS;
            if (limited && (bytes.length > MAX_CLASS_BYTES || loadedBytes > MAX_ALL_BYTES || depth > MAX_DEPTH)) {
                throw new LinkageError("a class can have " + (MAX_CLASS_BYTES >> 20) + " MiB and " + MAX_DEPTH + " levels of"
                        + " supertypes, and the classes of the roles with their supertypes " + (MAX_ALL_BYTES >> 20) + " MiB");
            }
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        } finally {
            depth--;
        }
    }

    private record ClassFile(ZipFile jar, ZipEntry entry) {}

    /** The manifest is not read, so the version of a class for a newer Java counts only if there is no other. */
    private Optional<ClassFile> find(String path) {
        return Stream.concat(Stream.of(path), IntStream.rangeClosed(FIRST_VERSIONED_RELEASE, Runtime.version().feature())
                        .mapToObj(release -> "META-INF/versions/" + release + "/" + path))
                .flatMap(name -> jars.stream().map(jar -> new ClassFile(jar, jar.getEntry(name))))
                .filter(file -> file.entry() != null).findFirst();
    }

    private static String pathOf(String className) {
        return className.replace('.', '/') + ".class";
    }

    @Override
    public void close() throws IOException {
        for (ZipFile jar : jars) {
            jar.close();
        }
    }
}
