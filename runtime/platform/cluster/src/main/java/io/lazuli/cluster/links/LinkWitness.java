package io.lazuli.cluster.links;

import io.lazuli.kernel.wire.WireMessage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells other nodes whom this one reaches. It has a path that they know, so it answers also while it is no member. */
public final class LinkWitness {

    public static final String NAME = "link-witness";

    private static final Logger LOG = LoggerFactory.getLogger(LinkWitness.class);
    private static final int MAX_OPEN_QUESTIONS = 32;

    /** What this actor is told. */
    public sealed interface Command {}

    /** Asks the witness to try the targets. If the witness is another node, this one passes the question on. */
    public record Ask(String witness, List<String> targets, ActorRef<Answer> replyTo) implements Command, WireMessage {}

    /** It is empty if the witness is busy, silent or of an older version. */
    public record Answer(Optional<LinkReport> report) implements WireMessage {}

    private record Done(Ask question, Optional<LinkReport> report) implements Command {}

    private final ActorContext<Command> context;
    private final LinkSurvey survey;
    private int openQuestions;

    private LinkWitness(ActorContext<Command> context, LinkSurvey survey) {
        this.context = context;
        this.survey = survey;
    }

    public static Behavior<Command> create(LinkSurvey survey) {
        return Behaviors.setup(context -> Behaviors.receiveMessage(new LinkWitness(context, survey)::handle));
    }

    private Behavior<Command> handle(Command command) {
        switch (command) {
            case Ask ask when openQuestions >= MAX_OPEN_QUESTIONS || isStopping() ->
                    ask.replyTo().tell(new Answer(Optional.empty()));
            case Ask ask -> {
                openQuestions++;
                context.pipeToSelf(CompletableFuture.supplyAsync(
                                () -> survey.reportOf(ask.witness(), ask.targets()), Thread::startVirtualThread),
                        (report, failure) -> failure == null ? new Done(ask, report) : failed(ask, failure));
            }
            case Done done -> {
                openQuestions--;
                done.question().replyTo().tell(new Answer(done.report()));
            }
        }
        return Behaviors.same();
    }

    /** A node that stops closes its ports one by one, which is no broken link. */
    private boolean isStopping() {
        return CoordinatedShutdown.get(context.getSystem()).getShutdownReason().isPresent();
    }

    private static Done failed(Ask ask, Throwable failure) {
        LOG.warn("the links of {} could not be tried: {}", ask.witness(), failure.toString());
        return new Done(ask, Optional.empty());
    }
}
