package io.lazuli.database.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.database.model.Upstream;
import io.lazuli.kernel.wire.WireMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Tracks the dump and load jobs of a storage node, and cancels abandoned ones. A job runs on the node of its database's
 * primary, which has the programs of the right version. A caller waits for each answer, so the mailbox holds at most one piece
 * of each job.
 */
public final class BackupJobRegistry {

    static final String NAME = "database-transfers";

    private static final int MAX_JOBS = 16;
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(30);

    public sealed interface Command {}

    public record Call(String job, Step step, ActorRef<Answer> replyTo) implements Command, WireMessage {}

    private enum Sweep implements Command { DUE }

    public sealed interface Step {}

    /**
     * @param dumpedName of the database that a load's archive was made of. It is empty for a dump
     * @param partial whether a load goes on after a statement has failed
     * @param original the primary of the dumped database, if the load makes the dump itself. That is a {@link Conversion}
     */
    public record Begin(String database, int majorVersion, Upstream primary, Optional<String> dumpedName, boolean partial,
            Optional<Upstream> original) implements Step {}

    public record Read(long offset) implements Step {}

    public record Write(Piece piece) implements Step {}

    /** Is refused unless the job has succeeded. It does not keep the job alive. */
    public record Check() implements Step {}

    /** As {@link Check}, but it waits a little, and keeps the job alive. */
    public record Follow() implements Step {}

    public record End() implements Step {}

    /**
     * @param cause of the refusal, for people
     * @param missing what a partial load lacks, in the answer to {@link Check}
     */
    public record Answer(Optional<Piece> piece, Optional<Reason> refusal, String cause, List<String> missing)
            implements WireMessage {

        static final Answer DONE = new Answer(Optional.empty(), Optional.empty(), "", List.of());

        static Answer refusing(Reason reason, String cause) {
            return new Answer(Optional.empty(), Optional.of(reason), cause, List.of());
        }
    }

    private final Map<String, Job> jobs = new HashMap<>();
    private final TimerScheduler<Command> timers;
    private final BiFunction<String, Begin, Job.Work> works;

    private BackupJobRegistry(TimerScheduler<Command> timers, BiFunction<String, Begin, Job.Work> works) {
        this.timers = timers;
        this.works = works;
    }

    /** @param works creates the work of a job from its id and its first request */
    static Behavior<Command> create(BiFunction<String, Begin, Job.Work> works) {
        return Behaviors.withTimers(timers -> {
            BackupJobRegistry registry = new BackupJobRegistry(timers, works);
            return Behaviors.receive(Command.class)
                    .onMessage(Call.class, registry::onCall)
                    .onMessage(Sweep.class, due -> registry.end(Job::isAbandoned))
                    .onSignal(PreRestart.class, signal -> registry.end(job -> true))
                    .onSignal(PostStop.class, signal -> registry.end(job -> true))
                    .build();
        });
    }

    private Behavior<Command> onCall(Call call) {
        switch (call.step()) {
            case Begin begin -> call.replyTo().tell(begin(call.job(), begin));
            case Read read -> answerLater(
                    call, job -> new Answer(Optional.of(job.read(read.offset())), Optional.empty(), "", List.of()));
            case Write write -> answerLater(call, job -> {
                job.write(write.piece());
                return Answer.DONE;
            });
            case Check check -> answerLater(call, job -> {
                job.awaitSuccess(Duration.ZERO);
                return new Answer(Optional.empty(), Optional.empty(), "", job.missing());
            });
            case Follow follow -> answerLater(call, job -> {
                job.follow();
                return Answer.DONE;
            });
            case End end -> {
                Optional.ofNullable(jobs.remove(call.job())).ifPresent(Job::cancel);
                call.replyTo().tell(Answer.DONE);
            }
        }
        return Behaviors.same();
    }

    private Answer begin(String id, Begin begin) {
        if (jobs.size() >= MAX_JOBS) {
            return Answer.refusing(Reason.BUSY, "its node already dumps or restores " + MAX_JOBS + " databases");
        }
        String name = (begin.dumpedName().isPresent() ? "the restore" : "the dump") + " of the database " + begin.database();
        jobs.computeIfAbsent(id, absent -> Job.start(name, works.apply(id, begin)));
        if (!timers.isTimerActive(Sweep.DUE)) {
            timers.startTimerWithFixedDelay(Sweep.DUE, SWEEP_INTERVAL);
        }
        return Answer.DONE;
    }

    /** The management API limits the calls, and so these threads. */
    private void answerLater(Call call, Function<Job, Answer> step) {
        Job job = jobs.get(call.job());
        if (job == null) {
            call.replyTo().tell(Answer.refusing(Reason.GONE, "the transfer was given up, or its node was started again"));
            return;
        }
        Thread.startVirtualThread(() -> {
            try {
                call.replyTo().tell(step.apply(job));
            } catch (BackupException e) {
                call.replyTo().tell(Answer.refusing(e.reason(), e.getMessage()));
            }
        });
    }

    private Behavior<Command> end(Predicate<Job> isOver) {
        List<Job> over = jobs.values().stream().filter(isOver).toList();
        over.forEach(Job::cancel);
        jobs.values().removeAll(over);
        return Behaviors.same();
    }
}
