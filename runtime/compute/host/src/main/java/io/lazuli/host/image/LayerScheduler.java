package io.lazuli.host.image;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Unpacks layers in the order of a {@link LayerQueue}, each on a platform thread of its own. Any thread. */
final class LayerScheduler {

    private final LayerQueue<Path> queue = new LayerQueue<>();
    private final Map<Path, FutureTask<Path>> tasks = new HashMap<>();

    /**
     * Joins the task of that layer, or queues one. It is finished even if nobody waits, so that the next run gets further.
     *
     * @return empty if too many layers of the project wait
     */
    synchronized Optional<Future<Path>> submit(String project, Path layer, Callable<Path> unpack) {
        if (!queue.offer(project, layer)) {
            return Optional.empty();
        }
        Future<Path> task = tasks.computeIfAbsent(layer, any -> new FutureTask<>(() -> {
            try {
                return unpack.call();
            } finally {
                // This comes before the result, so a caller that tries again never joins the failed task.
                finish(layer);
            }
        }));
        startDue();
        return Optional.of(task);
    }

    private synchronized void finish(Path layer) {
        tasks.remove(layer);
        queue.finish(layer);
        startDue();
    }

    private void startDue() {
        for (Optional<Path> next = queue.startNext(); next.isPresent(); next = queue.startNext()) {
            Thread.ofPlatform().daemon().name("image-layers").start(tasks.get(next.get()));
        }
    }
}
