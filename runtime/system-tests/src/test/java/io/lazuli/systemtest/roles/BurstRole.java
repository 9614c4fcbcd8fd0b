package io.lazuli.systemtest.roles;

import com.sun.net.httpserver.HttpExchange;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.role.WebRole;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Takes its time over each message and request. It notes its processes and each handled message in files. */
public final class BurstRole implements QueueRole, WebRole {
    /** A line for each start of an instance: the id of its process. */
    static final String PROCESSES = "processes";
    /** A line for each handler that has ended: the message's text, and the {@link System#nanoTime()} of the handler's begin. */
    static final String HANDLED = "handled";
    static final long MESSAGE_MILLIS = 80;

    private volatile String directory;

    @Override
    public void onStart(RoleContext context) throws IOException {
        directory = context.setting("directory");
        note(PROCESSES, Long.toString(ProcessHandle.current().pid()));
    }

    @Override
    public void onStop(RoleContext context) {}

    @Override
    public void onMessage(RoleMessage message, RoleContext context) throws IOException, InterruptedException {
        long beganNanos = System.nanoTime();
        Thread.sleep(MESSAGE_MILLIS);
        note(HANDLED, message.text() + " " + beganNanos);
    }

    /** The query says after how many milliseconds. */
    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(Long.parseLong(exchange.getRequestURI().getQuery())));
            exchange.sendResponseHeaders(200, -1);
        }
    }

    private void note(String file, String line) throws IOException {
        try (OutputStream out = new FileOutputStream(new File(directory, file), true)) {
            out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }
}
