package io.lazuli.backup;

import io.lazuli.backup.work.Retry;
import io.lazuli.backup.work.Ticker;
import java.time.Duration;

/**
 * Sizes and times that tests make small. A reader of a backup needs none of them.
 *
 * @param packBytes a pack ends with the piece that brings it to this size
 * @param stretchBytes the mean size of a stretch of lines before it is compressed
 * @param keyIterations of PBKDF2
 * @param renewalPeriod of checkpoints and locks
 */
record Tuning(int packBytes, int stretchBytes, int keyIterations, Duration renewalPeriod, Ticker ticker) {

    static Tuning standard() {
        return new Tuning(8 << 20, 128 << 10, 600_000, Duration.ofSeconds(30), Ticker.system());
    }

    Retry retry() {
        return new Retry(ticker, Retry.PATIENCE);
    }
}
