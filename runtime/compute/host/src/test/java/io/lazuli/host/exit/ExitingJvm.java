package io.lazuli.host.exit;

import io.lazuli.host.packages.CodeRun;
import io.lazuli.host.packages.RoleClassLoader;
import io.lazuli.host.packages.RoleJars;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/**
 * A process like a node's for {@link ExitWatchTest}: runs a class of a package as an instance's code and prints what is
 * reported of it. Arguments: a directory, the package, the class (a {@code Runnable}), and what the process itself
 * does.
 */
final class ExitingJvm {

    /** What the process itself does. */
    enum Plan { WAIT, EXIT, LET_THE_ROLE_EXIT_AT_THE_END }

    static final String READY = "ready";
    /** Begins the line that tells of a report. */
    static final String REPORTED = "reported: ";
    /** Of an exit that no role has called. */
    static final int OWN_STATUS = 5;

    private ExitingJvm() {}

    public static void main(String[] args) throws InterruptedException {
        NodeExits.watch(new NodeId("node-1"), Path.of(args[0], "host", "exits"), call -> {
            System.out.println(REPORTED + call.key() + " of generation " + call.generation() + " has ended " + call.node());
            return CompletableFuture.completedFuture(null);
        }, Clock.system());
        Runnable role = () -> run(Path.of(args[1]), args[2]);
        switch (Plan.valueOf(args[3])) {
            case WAIT -> Thread.ofVirtual().start(role);
            case EXIT -> {
                Thread.ofVirtual().start(role);
                System.exit(OWN_STATUS);
            }
            case LET_THE_ROLE_EXIT_AT_THE_END -> runAtTheEnd(role);
        }
        System.out.println(READY);
        Thread.sleep(Long.MAX_VALUE);
    }

    private static void run(Path jar, String type) {
        CodeRun run = new CodeRun(new InstanceKey("shop", "cart", 2), 7, 1);
        try (RoleClassLoader loader = RoleClassLoader.of(run, new RoleJars(jar, List.of()))) {
            ((Runnable) loader.loadClass(type).getConstructor().newInstance()).run();
            Thread.sleep(Long.MAX_VALUE);
        } catch (IOException | ReflectiveOperationException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * As a role's {@code onStop} while its node leaves: hooks run already, and the last of them waits until the role
     * has called exit.
     */
    private static void runAtTheEnd(Runnable role) {
        CountDownLatch ending = new CountDownLatch(1);
        Thread thread = Thread.ofPlatform().daemon().start(() -> {
            try {
                ending.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            role.run();
        });
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            ending.countDown();
            while (!standsInExit(thread)) {
                Thread.onSpinWait();
            }
        }));
    }

    private static boolean standsInExit(Thread thread) {
        StackTraceElement[] stack = thread.getStackTrace();
        return thread.getState() == Thread.State.BLOCKED && stack.length > 0
                && stack[0].getClassName().equals("java.lang.Shutdown");
    }
}
