package io.lazuli.monitor.diagnosis;

import io.lazuli.kernel.Failures;
import io.lazuli.kernel.ReleasedKeys;
import io.lazuli.kernel.wire.WireMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/**
 * Answers questions about its own node. Each answer is made on a thread of its own and goes straight to who asked, so a disk
 * that hangs holds up no actor and no page waits in a mailbox.
 *
 * <p>Questions go only to registered informants. So an older node never gets these messages, and they need no format level.
 */
public final class Informant {

    private static final int MAX_QUESTIONS = 16;
    private static final Duration SAMPLE_INTERVAL = Duration.ofMinutes(1);

    public sealed interface Command {}

    /** {@link NodeReport#answer} has the topics. */
    public record Question(String topic, String id, long offset, ActorRef<Reply> replyTo) implements Command, WireMessage {}

    /** With the HTTP status 200 the text is a JSON object. With any other it is the reason. */
    public record Reply(int status, String text) implements WireMessage {}

    private enum Sample implements Command { NOW }

    private Informant() {}

    public static ServiceKey<Command> keyOf(String node) {
        return ReleasedKeys.of("io.lazuli.node.diagnosis.Informant$Command", "informant-" + node);
    }

    public static Behavior<Command> create(String node, NodeReport report) {
        Semaphore questions = new Semaphore(MAX_QUESTIONS);
        Semaphore samples = new Semaphore(1);
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.getSystem().receptionist().tell(Receptionist.register(keyOf(node), context.getSelf()));
            timers.startTimerWithFixedDelay(Sample.NOW, Sample.NOW, Duration.ZERO, SAMPLE_INTERVAL);
            return Behaviors.receiveMessage(command -> {
                switch (command) {
                    case Sample sample -> start(samples, report::sample);
                    case Question question -> {
                        if (!start(questions, () -> question.replyTo().tell(answer(report, question)))) {
                            question.replyTo().tell(new Reply(503, node + " is busy with " + MAX_QUESTIONS + " questions"));
                        }
                    }
                }
                return Behaviors.same();
            });
        }));
    }

    private static boolean start(Semaphore permits, Runnable work) {
        if (!permits.tryAcquire()) {
            return false;
        }
        Thread.ofPlatform().daemon().name("diagnosis").start(() -> {
            try {
                work.run();
            } finally {
                permits.release();
            }
        });
        return true;
    }

    private static Reply answer(NodeReport report, Question question) {
        try {
            return report.answer(question.topic(), question.id(), question.offset()).map(json -> new Reply(200, json))
                    .orElseGet(() -> new Reply(404, "the node knows no topic '" + question.topic() + "'"));
        } catch (IOException | RuntimeException e) {
            return new Reply(503, Failures.cause(e).toString());
        }
    }
}
