package io.lazuli.host.exit;

import io.lazuli.host.packages.CodeRun;
import io.lazuli.host.packages.RoleClassLoader;
import io.lazuli.spec.agent.Exits;
import java.lang.StackWalker.Option;
import java.lang.StackWalker.StackFrame;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Notices that code of a role calls {@code System.exit} or {@code Runtime.exit} in this JVM. The JDK documents that
 * {@code Runtime.exit} logs each call to the system logger {@code java.lang.Runtime}. It does so on the calling thread
 * and before the JVM begins to end. So the role's code is found on the stack, on whatever kind of thread, and the
 * process ends only when the listener has returned.
 *
 * <p>Not noticed: {@code Runtime.halt}, signals, crashes, and what is called when the JVM is ending already.
 */
final class ExitWatch {

    /** What system loggers call DEBUG is FINE here. The reference keeps the logger alive. */
    private static final Logger RUNTIME = Logger.getLogger("java.lang.Runtime");
    /** Hidden frames too: a reference to {@code System::exit} has no other of the role's. */
    private static final StackWalker STACK =
            StackWalker.getInstance(Set.of(Option.RETAIN_CLASS_REFERENCE, Option.SHOW_HIDDEN_FRAMES));
    private static final AtomicReference<Consumer<CodeRun>> LISTENER = new AtomicReference<>(run -> { });

    static {
        RUNTIME.addHandler(new CallHandler());
        RUNTIME.setLevel(Level.FINE);
    }

    private ExitWatch() {}

    /** Replaces the listener, which is told on the thread that calls exit. */
    static void listen(Consumer<CodeRun> listener) {
        LISTENER.set(listener);
    }

    /** The innermost role code on this thread's stack. */
    private static Optional<CodeRun> caller() {
        return STACK.walk(frames -> frames.map(StackFrame::getDeclaringClass)
                .flatMap(type -> RoleClassLoader.runOf(type.getClassLoader()).stream()).findFirst());
    }

    private static final class CallHandler extends Handler {

        @Override
        public void publish(LogRecord call) {
            if (!Exits.thisJvmIsEnding()) {
                caller().ifPresent(LISTENER.get());
            }
        }

        @Override
        public void flush() {
            // Nothing is held back.
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }
}
