package io.lazuli.image.pull;

import io.lazuli.api.ApiException;
import io.lazuli.packing.image.ImageReference;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Work that outlasts a request, each on a thread of its own. It ends when nobody asks for it any more. Any thread. */
final class PullTasks implements AutoCloseable {

    /** Requests share a task only if all of this is equal, so nobody gains from another's credentials or network. */
    record Key(String principal, String project, ImageReference reference, String secret) {}

    private final Map<Key, Task> tasks = new LinkedHashMap<>();
    private final Duration maxTime;
    private final Duration abandonTimeout;

    PullTasks(Duration maxTime, Duration abandonTimeout) {
        this.maxTime = maxTime;
        this.abandonTimeout = abandonTimeout;
    }

    /** Also one that has ended since the last request. */
    synchronized Optional<Task> find(Key key) {
        return Optional.ofNullable(tasks.get(key));
    }

    /**
     * Joins the running task, or starts one. A result from before is never used.
     *
     * @param subject shows the progress of a download
     */
    synchronized Task join(Key key, Optional<ImagePull> subject, Callable<ImagePull> work) {
        List<Key> running = tasks.values().stream().filter(task -> !task.result.isDone()).map(task -> task.key).toList();
        if (running.contains(key)) {
            return tasks.get(key);
        }
        if (running.size() >= PullLimits.MAX_TASKS
                || running.stream().filter(other -> other.project().equals(key.project())).count() >= PullLimits.MAX_TASKS / 2) {
            throw ApiException.busy("too many images are being pulled");
        }
        if (tasks.size() >= PullLimits.MAX_TASKS) {
            tasks.keySet().retainAll(running);
        }
        Task task = new Task(key, subject, work);
        tasks.put(key, task);
        Thread.ofVirtual().name("image-pull").start(task.result);
        return task;
    }

    /** Ends the tasks that nobody has asked for within the timeout. */
    synchronized void removeAbandoned() {
        tasks.values().stream().filter(task -> System.nanoTime() - task.wantedUntilNanos >= 0).toList().forEach(this::remove);
    }

    private synchronized void remove(Task task) {
        task.result.cancel(true);
        tasks.remove(task.key, task);
    }

    @Override
    public synchronized void close() {
        List.copyOf(tasks.values()).forEach(this::remove);
    }

    final class Task {

        private final Key key;
        private final Optional<ImagePull> subject;
        private final FutureTask<ImagePull> result;
        private final long startNanos = System.nanoTime();
        private volatile long wantedUntilNanos = startNanos + abandonTimeout.toNanos();

        private Task(Key key, Optional<ImagePull> subject, Callable<ImagePull> work) {
            this.key = key;
            this.subject = subject;
            result = new FutureTask<>(work);
        }

        Optional<ImagePull> subject() {
            return subject;
        }

        Duration age() {
            return Duration.ofNanos(System.nanoTime() - startNanos);
        }

        /** It is empty while the work goes on. */
        Optional<ImagePull> await(long millis) throws ExecutionException, InterruptedException {
            wantedUntilNanos = System.nanoTime() + abandonTimeout.plusMillis(millis).toNanos();
            try {
                ImagePull pull = result.get(millis, TimeUnit.MILLISECONDS);
                remove(this);
                return Optional.of(pull);
            } catch (ExecutionException e) {
                remove(this);
                throw e;
            } catch (TimeoutException e) {
                if (age().compareTo(maxTime) < 0) {
                    return Optional.empty();
                }
                remove(this);
                throw new ExecutionException(new RegistryException("the registry has not delivered it within "
                        + maxTime.toMinutes() + " minutes; deploy again to fetch the remaining layers"));
            }
        }
    }
}
