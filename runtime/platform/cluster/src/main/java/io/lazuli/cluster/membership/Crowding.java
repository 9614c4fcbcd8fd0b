package io.lazuli.cluster.membership;

/**
 * Whether this machine has more to do than it can do at once. The threads that want to run are counted at each tick.
 * The load average serves only where they cannot be: it knows nothing yet of what has just begun, and remembers what is over.
 */
final class Crowding {

    /** Threads that want to run, for each core. More are a crowd. */
    private static final int USUAL = 4;
    /** What one tick counts for in the average: it is of the last two seconds or so. */
    private static final double WEIGHT = 0.1;

    private final int cores;
    private double running;
    private volatile double current = 1;

    /** @param cores of the whole machine, whose threads are counted */
    Crowding(int cores) {
        this.cores = cores;
    }

    /**
     * @param runningThreads that run or wait for a core now; 0 if not known
     * @param loadAverage of the last minute
     */
    void tick(int runningThreads, double loadAverage) {
        running += WEIGHT * (runningThreads - running);
        double load = runningThreads == 0 ? loadAverage : running;
        double crowd = Math.max(1, load / (USUAL * cores));
        current = crowd * crowd;
    }

    /**
     * How many times longer than usual an answer may take, as of the last tick. A thread waits for all that are before it, and
     * an answer needs several threads in turn, so this is the square of how many times too many there are.
     */
    double current() {
        return current;
    }
}
