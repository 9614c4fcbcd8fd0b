package io.lazuli.host;

/**
 * Decides which failed health checks of one run do not count, because the node has paused the run. A durable role is paused
 * during nearly every check, so short pauses excuse only the first failures in a row. For one thread.
 */
public final class PausedChecks {

    static final int MAX_EXCUSED_IN_A_ROW = 2;

    private int excused;

    /** It must be told of every check. @param duringCheck was made when the check began */
    public boolean excuses(boolean failed, PauseCredit duringCheck) {
        if (!failed) {
            excused = 0;
            return false;
        }
        if (duringCheck.isMostOfTheTime()) {
            return true;
        }
        boolean isExcused = duringCheck.isLeft() && excused < MAX_EXCUSED_IN_A_ROW;
        excused += isExcused ? 1 : 0;
        return isExcused;
    }
}
