package io.lazuli.servlet;

import io.lazuli.kernel.Clock;
import io.lazuli.net.client.HttpClients;
import io.lazuli.security.ConnectionString;
import io.lazuli.servlet.session.StoredSessions;
import io.lazuli.storage.client.StorageClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.eclipse.jetty.logging.JettyLoggingServiceProvider;
import org.eclipse.jetty.session.AbstractSessionManager;
import org.slf4j.LoggerFactory;

/**
 * What the context of a WAR is given, whatever its servlet API. The limits are Tomcat's, on which most WARs have run before.
 *
 * @param war a file or a folder
 * @param directory takes the unpacked WAR, compiled pages and uploads. It is not below what is served
 * @param defaults the descriptor that is read before the WAR's {@code web.xml}
 * @param hidden patterns of the container's classes and files that the WAR does not see
 * @param attributes of the context
 * @param sessions empty to keep them in memory
 * @param signIn whether the role has one, so that the gateway names the users
 */
public record ContextSettings(
        Path war, Path directory, Path defaults, List<String> hidden, Map<String, Object> attributes,
        Optional<Function<AbstractSessionManager, StoredSessions>> sessions, boolean signIn) {

    public static final int MAX_FORM_BYTES = 2 << 20;
    public static final int MAX_FORM_KEYS = 10_000;
    /** Jetty's default, which would end quiet WebSockets. They get no limit instead; the gateway has one. */
    public static final long JETTY_WEBSOCKET_IDLE_MILLIS = 30_000;
    /** Never served. An unpacked WAR may have its {@code service.conf}, with settings, at the top. */
    public static final List<String> PRIVATE_PATHS = List.of("/WEB-INF", "/META-INF", "/service.conf");

    /** Writes into the temporary directory. */
    static ContextSettings of(
            Environment environment, Path war, Path temporary,
            Optional<Function<AbstractSessionManager, StoredSessions>> sessions, boolean signIn) throws IOException {
        Path own = Files.createTempDirectory(temporary, "servlet-");
        try (InputStream template = ContextSettings.class.getResourceAsStream("web-defaults.xml")) {
            Path defaults = Files.writeString(own.resolve("web-defaults.xml"),
                    new String(template.readAllBytes(), StandardCharsets.UTF_8).replace("@ENVIRONMENT@", environment.name()));
            return new ContextSettings(war, own.resolve("context"), defaults, hiddenFrom(environment), Map.of(
                    "org.eclipse.jetty.tlds", tagLibraries(environment),
                    // A WAR may contain an embedded Tomcat that it does not use.
                    "org.eclipse.jetty.containerInitializerExclusionPattern", "org\\.apache\\.tomcat\\.websocket\\..*"),
                    sessions, signIn);
        }
    }

    /** By their jars, so that their service files and configuration are hidden too. */
    private static List<String> hiddenFrom(Environment environment) {
        return Stream.of(environment.getClass(), ContextSettings.class, StorageClient.class, Clock.class, HttpClients.class,
                        ConnectionString.class, LoggerFactory.class, JettyLoggingServiceProvider.class)
                .map(type -> jarOf(type).toUri().toString()).toList();
    }

    /** If Jetty were told to search the jar for them, it would also read each of its classes. */
    private static Collection<URL> tagLibraries(Environment environment) throws IOException {
        Path jar = jarOf(environment.jstl());
        Collection<URL> descriptors = new ArrayList<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (String name : zip.stream().map(ZipEntry::getName).filter(entry -> entry.endsWith(".tld")).toList()) {
                descriptors.add(URI.create("jar:" + jar.toUri() + "!/" + name).toURL());
            }
        }
        return descriptors;
    }

    private static Path jarOf(Class<?> type) {
        try {
            return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(type + " comes from no file", e);
        }
    }
}
