package io.lazuli.cli.project;

import io.lazuli.packing.FolderFingerprints;
import io.lazuli.packing.PackingException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Waits for changes of the files that go into a folder's package. It polls, because shared folders send no notifications. */
final class FolderWatch {

    private static final long MIN_POLL_MILLIS = 200;
    /** A pause is so many times as long as a look, so that a large folder does not keep a processor busy. */
    private static final int PAUSE_FACTOR = 10;
    private static final int MAX_SETTLING_POLLS = 10;

    private final Path folder;
    private final boolean built;
    private Map<String, String> seen;
    private long lookMillis;

    FolderWatch(Path folder) {
        this(folder, false);
    }

    /** @param built whether only the files count that a build in the cloud gets */
    FolderWatch(Path folder, boolean built) {
        this.folder = folder;
        this.built = built;
        this.seen = look();
    }

    /** Waits until the files differ from those of the last time and have come to rest. */
    void awaitChange() throws InterruptedException {
        Map<String, String> now = look();
        while (now.equals(seen)) {
            now = lookAfter(Math.max(MIN_POLL_MILLIS, PAUSE_FACTOR * lookMillis));
        }
        for (int poll = 0; poll < MAX_SETTLING_POLLS && !now.equals(seen); poll++) {
            seen = now;
            now = lookAfter(MIN_POLL_MILLIS);
        }
        seen = now;
    }

    private Map<String, String> lookAfter(long millis) throws InterruptedException {
        Thread.sleep(millis);
        return look();
    }

    /** A failure is a state like any other. The deploy that follows it tells the user. */
    Map<String, String> look() {
        long startNanos = System.nanoTime();
        try {
            Map<String, String> fingerprints = built ? FolderFingerprints.ofSource(folder) : FolderFingerprints.of(folder);
            fingerprints.keySet()
                    .removeIf(path -> Sources.OF_EDITORS.matcher(path.substring(path.lastIndexOf('/') + 1)).matches());
            return fingerprints;
        } catch (IOException | PackingException e) {
            return Map.of("", e.toString());
        } finally {
            lookMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        }
    }
}
