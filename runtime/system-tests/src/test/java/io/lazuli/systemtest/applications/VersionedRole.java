package io.lazuli.systemtest.applications;

import com.sun.net.httpserver.HttpExchange;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WebRole;
import io.lazuli.role.WorkerRole;
import io.lazuli.systemtest.support.EchoRole;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Tells its version: as a handler in its answers, as a worker or a job in its log. The version "broken" does not start. */
public final class VersionedRole implements WebRole, WorkerRole {

    /** So that some requests are under way whenever something stops. */
    private static final long WORK_NANOS = 20_000_000;

    private volatile RoleContext context;

    @Override
    public void onStart(RoleContext started) {
        context = started;
        if (started.setting("version").equals("broken")) {
            throw new IllegalStateException("this version is broken");
        }
    }

    @Override
    public void onStop(RoleContext stopped) {
        stopped.logger().log(System.Logger.Level.INFO, "stops");
    }

    @Override
    public void run(RoleContext running) throws InterruptedException {
        running.logger().log(System.Logger.Level.INFO, "works as " + running.setting("version"));
        while (running.role().equals("worker") && !running.stopping()) {
            running.pause(Duration.ofMinutes(1));
        }
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestURI().getPath().equals("/relay") ? relayed()
                    : (context.setting("greeting") + " " + context.setting("version")).getBytes(StandardCharsets.UTF_8);
            LockSupport.parkNanos(WORK_NANOS);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private byte[] relayed() throws IOException {
        try (InputStream answer = context.url("web").toURL().openStream()) {
            return answer.readAllBytes();
        }
    }

    /** @param migration the version that its migration has; empty for none */
    static String writePackage(Path directory, String version, String migration) throws IOException {
        String role = "roles.%s { kind = %s, class = \"" + VersionedRole.class.getName() + "\", settings.version = %s }%n";
        String conf = role.formatted("web", "web", version) + role.formatted("worker", "worker", version)
                + (migration.isEmpty() ? "" : role.formatted("migrate", "job", migration) + "before-update = [migrate]");
        Path jar = directory.resolve("shop-1." + version + migration + ".jar");
        return EchoRole.writePackage(jar, conf, List.of(VersionedRole.class)).toString();
    }
}
