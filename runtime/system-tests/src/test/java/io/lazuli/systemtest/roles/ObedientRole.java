package io.lazuli.systemtest.roles;

import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.role.RoleQueue;
import io.lazuli.role.WorkerRole;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Does what the first word of a message says, and notes it in a file. As a worker it only receives and deletes. */
public final class ObedientRole implements QueueRole, WorkerRole {

    private Path directory;

    @Override
    public void onStart(RoleContext context) {
        directory = Path.of(context.setting("directory"));
    }

    @Override
    public void onStop(RoleContext context) {}

    @Override
    public void onMessage(RoleMessage message, RoleContext context) throws IOException, InterruptedException {
        String[] words = message.text().split(" ", 3);
        switch (words[0]) {
            case "nothing" -> { }
            case "halt" -> Runtime.getRuntime().halt(1);
            case "time" -> note("time", System.nanoTime() - Long.parseLong(words[1]));
            case "work" -> work(words[1], Long.parseLong(words[2]));
            case "wait" -> {
                note("wait", message.id() + " " + message.attempt());
                new CountDownLatch(1).await();
            }
            default -> {
                note("fail", message.attempt());
                throw new IOException("<no> \0" + message.attempt());
            }
        }
    }

    /** The system takes a lock from a process that dies, so a lock that is held shows a second live handler. */
    private void work(String name, long millis) throws IOException, InterruptedException {
        try (FileChannel file = FileChannel.open(directory.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            note(file.tryLock() == null ? "overlap" : "begun", name);
            Thread.sleep(millis);
            note("done", name);
        } catch (OverlappingFileLockException e) {
            note("overlap", name);
        }
    }

    @Override
    public void run(RoleContext context) {
        RoleQueue queue = context.queue("tasks");
        try (ExecutorService loops = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < Integer.parseInt(context.setting("loops")); i++) {
                loops.execute(() -> {
                    while (!context.stopping()) {
                        queue.receive(32, Duration.ofSeconds(10), Duration.ofSeconds(20)).forEach(queue::delete);
                    }
                });
            }
        }
    }

    private void note(String file, Object line) throws IOException {
        Files.writeString(directory.resolve(file), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
