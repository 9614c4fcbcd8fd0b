package io.lazuli.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Two folders and one container. */
abstract class TwoDevices {

    static final String LARGE = "x".repeat((int) FileFingerprint.LARGE);

    interface Step {
        void run() throws Exception;
    }

    @TempDir
    Path dir;

    final MemoryCloud cloud = new MemoryCloud();
    Device desk;
    Device laptop;

    @BeforeEach
    void makeDevices() throws IOException {
        desk = new Device(Files.createDirectory(dir.resolve("desk")), cloud);
        laptop = new Device(Files.createDirectory(dir.resolve("laptop")), cloud);
    }

    /** Both folders get these files, each with its name as its text. */
    void share(String... names) throws Exception {
        for (String name : names) {
            desk.write(name, name);
        }
        desk.settle();
        laptop.settle();
    }

    /** The desk runs first. The days in the names of conflict copies are left out. */
    void assertAllBecome(Map<String, String> expected) throws Exception {
        desk.settle();
        laptop.settle();
        desk.settle();
        assertEquals(new TreeMap<>(expected), undated(desk.texts()));
        assertEquals(desk.texts(), laptop.texts());
    }

    static Map<String, String> undated(Map<String, String> texts) {
        Map<String, String> all = new TreeMap<>();
        texts.forEach((name, text) -> all.put(name.replaceAll(", \\d{4}-\\d\\d-\\d\\d", ""), text));
        return all;
    }

    static List<String> paths(SyncStatus status) {
        return status.problems().stream().map(SyncStatus.Problem::path).toList();
    }

    /** Takes the step at the first such request. */
    static MemoryCloud.Hook at(String wanted, Step step) {
        AtomicBoolean done = new AtomicBoolean();
        return (request, name) -> {
            if (request.equals(wanted) && !done.getAndSet(true)) {
                take(step);
            }
        };
    }

    static void take(Step step) {
        try {
            step.run();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    static MemoryCloud.Hook refusing(String wanted, String blob, RemoteException.Reason reason) {
        return (request, name) -> {
            if (request.equals(wanted) && name.equals(blob)) {
                throw new RemoteException(reason, "not this one");
            }
        };
    }
}
