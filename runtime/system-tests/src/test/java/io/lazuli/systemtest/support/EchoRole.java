package io.lazuli.systemtest.support;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.role.Role;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WebRole;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;

/** Answers with the body of the request: as a handler in the role {@code web}, and as a program in {@code program}. */
public final class EchoRole implements WebRole {

    /** So that some requests are under way whenever something stops. */
    private static final long WORK_NANOS = 20_000_000;

    private volatile RoleContext context;

    /** The program. It does nothing to stop in order. */
    public static void main(String[] arguments) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        int port = Integer.parseInt(System.getenv("PORT"));
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1_024);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", new EchoRole());
        server.start();
    }

    @Override
    public void onStart(RoleContext started) {
        context = started;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange; InputStream source = source(exchange)) {
            byte[] body = source.readAllBytes();
            LockSupport.parkNanos(WORK_NANOS);
            exchange.sendResponseHeaders(200, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private InputStream source(HttpExchange exchange) throws IOException {
        return switch (exchange.getRequestURI().getPath()) {
            case "/greeting" -> new ByteArrayInputStream(System.getenv("GREETING").getBytes(StandardCharsets.UTF_8));
            case "/relay" -> context.url("program").resolve("greeting").toURL().openStream();
            default -> exchange.getRequestBody();
        };
    }

    public static Path writePackage(Path jar) throws IOException {
        String conf = """
                roles {
                  web { kind = web, instances = 2, health = /health, class = "%1$s" }
                  program { kind = web, instances = 2, command = [java, "-XX:TieredStopAtLevel=1", "-cp", ".", "%1$s"] }
                }""".formatted(EchoRole.class.getName());
        return writePackage(jar, conf, List.of(EchoRole.class, WebRole.class, Role.class, RoleContext.class));
    }

    public static Path writePackage(Path jar, String conf, List<Class<?>> classes) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("META-INF/lazuli/service.conf"));
            out.write(conf.getBytes(StandardCharsets.UTF_8));
            for (Class<?> type : classes) {
                String file = type.getName().replace('.', '/') + ".class";
                out.putNextEntry(new ZipEntry(file));
                try (InputStream code = type.getResourceAsStream("/" + file)) {
                    code.transferTo(out);
                }
            }
        }
        return jar;
    }
}
