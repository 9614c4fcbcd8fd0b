package io.lazuli.service.periodic;

import java.util.concurrent.TimeUnit;

/** Decides how loudly the failures of one task are logged. Short streaks are usual while a leader changes or the node stops. */
final class FailureStreak {

    static final long WARN_AFTER_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** What to log. */
    enum Report { NOTHING, INFO, WARNING }

    private boolean failing;
    private boolean warned;
    private long sinceNanos;

    void succeeded() {
        failing = false;
        warned = false;
    }

    /** @param temporary whether the cloud was merely away or busy */
    Report failed(boolean temporary, long nowNanos) {
        boolean first = !failing;
        if (first) {
            failing = true;
            sinceNanos = nowNanos;
        }
        if (!warned && (!temporary || nowNanos - sinceNanos >= WARN_AFTER_NANOS)) {
            warned = true;
            return Report.WARNING;
        }
        return first ? Report.INFO : Report.NOTHING;
    }
}
