package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.agent.UnsavedSearch;
import io.lazuli.spec.agent.UnsavedSearch.Finding;
import io.lazuli.spec.agent.UnsavedSearch.Request;
import io.lazuli.spec.instance.InstanceKey;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** When a check for lost files counts as complete. */
class UnsavedSurveyTest {

    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final InstanceKey KEY = new InstanceKey("shop", "web", 0);
    private static final List<UnsavedSearch.Replaced> COPIES = List.of(new UnsavedSearch.Replaced(KEY, 1, List.of()));
    private static final Finding CLEAN = new Finding(KEY, List.of(), true);
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(10);

    private final UnsavedSurvey survey = new UnsavedSurvey(KIT.system(), new FormatLevel());

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void aNodeThatMayRunAProgramAndGivesNoAnswerMakesItPartial() {
        assertEquals(new UnsavedSurvey.Result(List.of(), false, false), ask(Set.of(node()), Set.of(), LONG_TIMEOUT));
        UnsavedSurvey.Result partial = new UnsavedSurvey.Result(List.of(), true, false);
        assertEquals(partial, ask(Set.of(node()), Set.of(node(CLEAN)), LONG_TIMEOUT));
        assertEquals(partial, ask(Set.of(node(), silentNode()), Set.of(), Duration.ofMillis(1)));
    }

    @Test
    void otherNodesDoNotMatterOnceEachProgramIsFound() {
        assertEquals(new UnsavedSurvey.Result(List.of(CLEAN), false, false),
                ask(Set.of(node(CLEAN), silentNode()), Set.of(node()), LONG_TIMEOUT));
        assertEquals(new UnsavedSurvey.Result(List.of(CLEAN), false, false),
                ask(Set.of(node(CLEAN)), Set.of(node()), LONG_TIMEOUT));
    }

    @Test
    void whatCanNeverBeSearchedIsUnsupportedAndNotPartial() {
        Finding unsupported = new Finding(KEY, List.of(), true, List.of(), true);
        assertEquals(new UnsavedSurvey.Result(List.of(unsupported), false, true),
                ask(Set.of(node(unsupported)), Set.of(), LONG_TIMEOUT));
        assertEquals(new UnsavedSurvey.Result(List.of(), false, true),
                survey.search(COPIES, LONG_TIMEOUT).toCompletableFuture().join());
    }

    private UnsavedSurvey.Result ask(Set<ActorRef<Request>> reachable, Set<ActorRef<Request>> unreachable, Duration timeout) {
        Set<ActorRef<Request>> all = new HashSet<>(reachable);
        all.addAll(unreachable);
        return survey.ask(Receptionist.listing(UnsavedSearch.SERVICE_KEY, reachable, all, true), COPIES, timeout)
                .toCompletableFuture().join();
    }

    private static ActorRef<Request> node(Finding... findings) {
        return KIT.spawn(Behaviors.receiveMessage(request -> {
            request.replyTo().tell(new UnsavedSearch.Reply(List.of(findings)));
            return Behaviors.same();
        }));
    }

    private static ActorRef<Request> silentNode() {
        return KIT.spawn(Behaviors.ignore());
    }
}
