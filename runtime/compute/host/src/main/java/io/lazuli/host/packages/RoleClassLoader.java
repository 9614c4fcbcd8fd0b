package io.lazuli.host.packages;

import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Loads a package's classes so that they see the JDK, the role API and the few libraries that are part of it, and nothing
 * else of the node: a package may bring any version of any other library. What is shared is never taken from the package.
 *
 * <p>Each run of an instance has a loader of its own, so that what one run left in static fields does not reach the next.
 */
public sealed class RoleClassLoader extends URLClassLoader permits OwnSystemClassLoader {

    private static final List<String> SHARED_PREFIXES =
            List.of("io.lazuli.role.", "org.apache.pekko.", "scala.", "com.typesafe.config.", "org.slf4j.");
    static final String JACKSON_ANNOTATIONS = "com.fasterxml.jackson.annotation.";
    static final List<String> JACKSON_FILES =
            List.of("com/fasterxml/jackson/databind/ObjectMapper.class", "tools/jackson/databind/ObjectMapper.class");

    static {
        registerAsParallelCapable();
    }

    private final ClassLoader host;
    private final CodeRun run;
    private final boolean hasJackson;

    RoleClassLoader(CodeRun run, RoleJars jars) throws IOException {
        super(run.toString(), urls(jars), ClassLoader.getPlatformClassLoader());
        this.host = RoleClassLoader.class.getClassLoader();
        this.run = run;
        this.hasJackson = JACKSON_FILES.stream().anyMatch(file -> findResource(file) != null);
    }

    /** Without a Jackson of its own, a package gets the annotations of the one that writes its events. */
    public boolean hasJackson() {
        return hasJackson;
    }

    /** Whether the run has {@code actor-system = own}. */
    public boolean hasOwnActorSystem() {
        return false;
    }

    public static RoleClassLoader of(CodeRun run, RoleJars jars) throws IOException {
        return new RoleClassLoader(run, jars);
    }

    /** The run whose classes are loaded by this loader or by one below it; empty if there is none. */
    public static Optional<CodeRun> runOf(ClassLoader loader) {
        ClassLoader above = loader;
        while (above != null && !(above instanceof RoleClassLoader)) {
            above = above.getParent();
        }
        return above instanceof RoleClassLoader role ? Optional.of(role.run) : Optional.empty();
    }

    private static URL[] urls(RoleJars jars) throws MalformedURLException {
        URL[] urls = new URL[1 + jars.libraries().size()];
        urls[0] = url(jars.jar());
        for (int i = 0; i < jars.libraries().size(); i++) {
            urls[i + 1] = url(jars.libraries().get(i));
        }
        return urls;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return isShared(name) || (!hasJackson && name.startsWith(JACKSON_ANNOTATIONS)) ? host.loadClass(name) : super.loadClass(name, resolve);
    }

    /** Looks only in the JDK and the package, also for a name that is shared. */
    final Class<?> loadFromPackage(String name, boolean resolve) throws ClassNotFoundException {
        return super.loadClass(name, resolve);
    }

    /** The inherited method reads from one jar file for the whole JVM, which the first instance that ends would close. */
    @Override
    public InputStream getResourceAsStream(String name) {
        URL resource = getResource(name);
        if (resource == null) {
            return null;
        }
        try {
            URLConnection connection = resource.openConnection();
            connection.setUseCaches(false);
            return connection.getInputStream();
        } catch (IOException unreadable) {
            return null;
        }
    }

    static boolean isShared(String name) {
        for (String prefix : SHARED_PREFIXES) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    private static URL url(Path jar) throws MalformedURLException {
        return jar.toUri().toURL();
    }
}
