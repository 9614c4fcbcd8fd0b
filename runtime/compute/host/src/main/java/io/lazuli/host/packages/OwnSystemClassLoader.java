package io.lazuli.host.packages;

import com.typesafe.config.ConfigRenderOptions;
import io.lazuli.support.actors.OwnSystemConfig;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The loader of a run with {@code actor-system = own}. Classes of Pekko and Scala that the cloud lacks come from the package.
 * The cloud's {@code reference.conf} files come before the package's, and the role's settings after them. So libraries that call
 * {@code ConfigFactory.load()} can resolve the same substitutions as the actor system.
 */
public final class OwnSystemClassLoader extends RoleClassLoader {

    /** The modules of Pekko that the role host of such a run has. */
    public static final List<String> PEKKO_MODULES = List.of(
            "pekko-actor", "pekko-actor-typed", "pekko-persistence", "pekko-persistence-query", "pekko-persistence-typed",
            "pekko-protobuf-v3", "pekko-remote", "pekko-slf4j", "pekko-stream", "pekko-stream-typed");

    /**
     * The package's copies of these jars are left out. Pekko would find their versions in the manifests, and refuse a mix.
     * A group and a dot may come before the name.
     */
    private static final Pattern CLOUD_JAR =
            Pattern.compile("(?<![\\w-])(ssl-config-core|" + String.join("|", PEKKO_MODULES) + ")_(2\\.1\\d|3)[-.]");
    /** The files of Lazuli's other modules name classes that a role cannot load. */
    private static final String SUPPORT_LOCATION =
            OwnSystemConfig.class.getProtectionDomain().getCodeSource().getLocation().getPath();
    /** Pekko's streams are linked to the cloud's copies of two libraries, and the system loads the plug-ins by name. */
    private static final List<String> PEKKO_PREFIXES = List.of(
            "org.apache.pekko.", "scala.", "com.typesafe.sslconfig.", "org.reactivestreams.", "io.lazuli.support.persistence.");
    private static final String REFERENCE_FILE = "reference.conf";
    /** Pekko's {@code reference.conf} includes it. */
    private static final String VERSION_FILE = "version.conf";
    private static final ClassLoader HOST = OwnSystemClassLoader.class.getClassLoader();

    static {
        registerAsParallelCapable();
    }

    private final URL settingsFile;
    /** Null unless the package has JDBC drivers. */
    private volatile Closeable drivers;

    private OwnSystemClassLoader(CodeRun run, RoleJars jars, URL settingsFile) throws IOException {
        super(run, jars);
        this.settingsFile = settingsFile;
    }

    /** @param settings of the role, with its secrets */
    public static RoleClassLoader of(CodeRun run, RoleJars jars, Map<String, String> settings) throws IOException {
        List<Path> libraries =
                jars.libraries().stream().filter(jar -> !CLOUD_JAR.matcher(jar.getFileName().toString()).find()).toList();
        String text = OwnSystemConfig.ofSettings(settings).root().render(ConfigRenderOptions.concise());
        return new OwnSystemClassLoader(run, new RoleJars(jars.jar(), libraries),
                URL.of(URI.create("lazuli:/settings.conf"), new TextInMemory(text)));
    }

    /** Runs code of the package. The drivers stay registered until this loader is closed. */
    public void registerDrivers() throws IOException, ReflectiveOperationException {
        if (findResource("META-INF/services/java.sql.Driver") != null) {
            try (InputStream file = DriverRegistration.class.getResourceAsStream("DriverRegistration.class")) {
                byte[] code = file.readAllBytes();
                drivers = (Closeable) defineClass(null, code, 0, code.length).getConstructor().newInstance();
            }
        }
    }

    @Override
    public void close() throws IOException {
        try {
            if (drivers != null) {
                drivers.close();
            }
        } finally {
            super.close();
        }
    }

    @Override
    public boolean hasOwnActorSystem() {
        return true;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!isOfPekko(name)) {
            return super.loadClass(name, resolve);
        }
        Class<?> ofCloud = ofCloud(name);
        return ofCloud != null ? ofCloud : loadFromPackage(name, resolve);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        if (!name.equals(REFERENCE_FILE) && !name.equals(VERSION_FILE)) {
            return super.getResources(name);
        }
        List<URL> files = Collections.list(HOST.getResources(name));
        files.removeIf(file -> !CLOUD_JAR.matcher(file.getPath()).find() && !file.getPath().contains(SUPPORT_LOCATION));
        files.addAll(Collections.list(super.getResources(name)));
        if (name.equals(REFERENCE_FILE)) {
            files.add(settingsFile);
        }
        return Collections.enumeration(files);
    }

    /** Whether the class is taken from the cloud if that has it, and else from the package. */
    static boolean isOfPekko(String name) {
        return PEKKO_PREFIXES.stream().anyMatch(name::startsWith);
    }

    /** Null if this JVM has no such class. */
    static Class<?> ofCloud(String name) {
        return Class.forName(HOST.getUnnamedModule(), name);
    }

    /** Secrets must not be written to a file. */
    private static final class TextInMemory extends URLStreamHandler {

        private final String text;

        TextInMemory(String text) {
            this.text = text;
        }

        @Override
        protected URLConnection openConnection(URL location) {
            return new URLConnection(location) {
                @Override
                public void connect() {
                    connected = true;
                }

                @Override
                public InputStream getInputStream() {
                    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
                }
            };
        }
    }
}
