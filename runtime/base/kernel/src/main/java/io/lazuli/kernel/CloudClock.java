package io.lazuli.kernel;

import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * The time of the cloud on this node: the machine's clock, as long as it agrees with the majority of the members'
 * clocks, else theirs. Between two {@linkplain #adjust adjustments} it goes on by the monotonic clock, so it does not
 * follow a machine's clock that jumps before others were asked.
 *
 * <pre>
 * majority agrees, own clock near it      own clock
 * majority agrees, own clock far          the majority's
 * no majority any more                    as before: the monotonic clock goes on, the own one only if it is near
 * none since this node is there           the time of a member that knows it from a majority that was there before
 * none at all (one node, two that differ) own clock; if that is earlier than what is certain ({@link TimeMemory}),
 *                                         the remembered date goes on for {@link #MAX_BEHIND_MILLIS}, since a
 *                                         machine without a battery is set right soon
 * </pre>
 *
 * <p>Reading it is safe for any thread and takes no lock.
 */
public final class CloudClock implements Clock {

    /** Clocks agree if they differ by no more. */
    public static final long NEAR_MILLIS = 60_000;
    static final long MAX_BEHIND_MILLIS = 600_000;

    /**
     * What another member says.
     *
     * @param clockMillis its machine's clock, as of now
     * @param agreedMillis the cloud's time as of now if it knows that from a majority, else 0
     * @param settledMillis what it knows as settled
     */
    public record Reading(long clockMillis, long agreedMillis, long settledMillis) {}

    /** All that a reader needs, as of one moment. */
    private record Moment(long nanos, long millis, long heldAtMillis, long steadySinceMillis) {}

    private final Clock machine;
    private volatile Moment moment;
    private volatile Step lastStep = Step.NONE;
    private TimeMemory memory;
    private boolean compared;
    /** Whether this node's time came from a majority and has gone on without a jump since. */
    private boolean agreed;
    private boolean far;
    /**
     * By how much the machine's clock is ahead of another member's, while no majority says which is right; 0 if they
     * agree.
     */
    private long disputedByMillis;
    private OptionalLong behindSinceNanos = OptionalLong.empty();

    /** @param memory of this node's former lives */
    public CloudClock(Clock machine, TimeMemory memory) {
        this.machine = machine;
        this.memory = memory;
        long nanos = machine.nanos();
        long now = alone(machine.epochMillis(), memory.lastMillis(), nanos);
        this.memory = memory.goOn(0, now);
        this.moment = momentOf(nanos, now, now, Long.MAX_VALUE);
    }

    @Override
    public long epochMillis() {
        return at(moment, machine.nanos());
    }

    @Override
    public long nanos() {
        return machine.nanos();
    }

    @Override
    public long settledMillis() {
        Moment read = moment;
        return Math.min(read.heldAtMillis, at(read, machine.nanos()));
    }

    @Override
    public long steadySinceMillis() {
        return moment.steadySinceMillis;
    }

    @Override
    public Step recentStep() {
        Step step = lastStep;
        return step != Step.NONE && epochMillis() - step.afterMillis() <= Step.REACH_MILLIS ? step : Step.NONE;
    }

    /**
     * Compares the clocks; to be called about once a second.
     *
     * @param others readings of the other members that were heard of just now
     * @param members how many there are, this one and those not heard of included
     */
    public synchronized void adjust(Collection<Reading> others, int members) {
        long nanos = machine.nanos();
        long own = machine.epochMillis();
        long before = at(moment, nanos);
        OptionalLong majority = majority(own, others, members);
        OptionalLong known = majority.isPresent() || compared ? majority : agreedBefore(others);
        long now = next(own, before, known, members, nanos);
        far = compared && !isNear(own, now);
        memory = memory.goOn((nanos - moment.nanos) / 1_000_000, now);
        long settled = others.stream().mapToLong(Reading::settledMillis).max().orElse(0);
        memory = memory.learn(Math.min(settled, now));
        boolean steady = now - before <= TimeMemory.MIN_JUMP_MILLIS && before - now <= NEAR_MILLIS;
        if (Math.abs(now - before) > 2 * Step.REACH_MILLIS) {
            lastStep = new Step(before, now);
        }
        agreed = known.isPresent() || agreed && steady;
        // Where nobody knows who is right, only what has ended by all clocks may be destroyed.
        long endedByAll = known.isPresent()
                ? Long.MAX_VALUE
                : others.stream().mapToLong(Reading::clockMillis).min().orElse(Long.MAX_VALUE);
        moment = momentOf(nanos, now, steady ? moment.steadySinceMillis : now, endedByAll);
        disputedByMillis = compared ? 0 : others.stream().mapToLong(other -> own - other.clockMillis())
                .filter(ahead -> Math.abs(ahead) > NEAR_MILLIS).findAny().orElse(0);
    }

    /** What the machine's own clock says. */
    public long machineMillis() {
        return machine.epochMillis();
    }

    /** See {@link Reading}. */
    public synchronized long agreedMillis() {
        return agreed ? epochMillis() : 0;
    }

    /** To be kept over a restart. */
    public synchronized TimeMemory memory() {
        return memory;
    }

    /**
     * By how much the machine's clock is ahead of the cloud's; empty if they agree, or if there has never been a
     * majority to compare with.
     */
    public synchronized OptionalLong wrongByMillis() {
        return far ? OptionalLong.of(machine.epochMillis() - epochMillis()) : OptionalLong.empty();
    }

    /**
     * By how much the machine's clock is ahead of another member's where no majority says which is right; empty if they
     * agree.
     */
    public synchronized OptionalLong disputedByMillis() {
        return disputedByMillis == 0 ? OptionalLong.empty() : OptionalLong.of(disputedByMillis);
    }

    /**
     * Whether the machine's clock is earlier than what this node knows as certain, and is not followed for that reason.
     */
    public synchronized boolean isBehindMemory() {
        return behindSinceNanos.isPresent();
    }

    private long next(long own, long before, OptionalLong known, int members, long nanos) {
        compared = known.isPresent() || compared && members > 1;
        if (!compared) {
            return alone(own, before, nanos);
        }
        behindSinceNanos = OptionalLong.empty();
        long right = known.orElse(before);
        return isNear(own, right) ? own : right;
    }

    /** A clock that was far must come nearer than one that was not, or it would change sides all the time. */
    private boolean isNear(long own, long right) {
        return Math.abs(own - right) <= (far ? NEAR_MILLIS / 2 : NEAR_MILLIS);
    }

    private long alone(long own, long before, long nanos) {
        if (own >= memory.certainMillis() - TimeMemory.MIN_JUMP_MILLIS) {
            behindSinceNanos = OptionalLong.empty();
            return own;
        }
        if (behindSinceNanos.isEmpty()) {
            behindSinceNanos = OptionalLong.of(nanos);
        }
        if ((nanos - behindSinceNanos.getAsLong()) / 1_000_000 < MAX_BEHIND_MILLIS) {
            return before;
        }
        behindSinceNanos = OptionalLong.empty();
        return own;
    }

    /** The median, if more than half of the members agree with it. */
    private static OptionalLong majority(long own, Collection<Reading> others, int members) {
        LongStream all = LongStream.concat(LongStream.of(own), others.stream().mapToLong(Reading::clockMillis));
        long[] clocks = all.sorted().toArray();
        long median = clocks[(clocks.length - 1) / 2];
        long agreeing = LongStream.of(clocks).filter(clock -> Math.abs(clock - median) <= NEAR_MILLIS).count();
        return clocks.length > 1 && 2 * agreeing > members ? OptionalLong.of(median) : OptionalLong.empty();
    }

    private static OptionalLong agreedBefore(Collection<Reading> others) {
        long[] times = others.stream().mapToLong(Reading::agreedMillis).filter(millis -> millis > 0).sorted().toArray();
        return times.length == 0 ? OptionalLong.empty() : OptionalLong.of(times[(times.length - 1) / 2]);
    }

    private Moment momentOf(long nanos, long now, long steadySince, long endedByAll) {
        List<TimeMemory.Jump> jumps = memory.jumps();
        long held = jumps.isEmpty() ? Long.MAX_VALUE : jumps.getFirst().beforeMillis();
        return new Moment(nanos, now, Math.min(held, endedByAll), steadySince);
    }

    private static long at(Moment moment, long nanos) {
        return moment.millis + (nanos - moment.nanos) / 1_000_000;
    }
}
