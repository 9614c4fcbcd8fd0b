package io.lazuli.fabric.controller;

import static io.lazuli.fabric.api.Samples.DIGEST;
import static io.lazuli.fabric.api.Samples.OTHER_DIGEST;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.deployment.Deployment;
import io.lazuli.fabric.deployment.DeploymentReply;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.kernel.ManualClock;
import java.time.Duration;
import java.util.Set;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The collector of a controller that has not heard what its one deployment needs. */
class PackageCollectorTest {

    private final ActorTestKit kit = ActorTestKit.create();
    private final ManualClock clock = new ManualClock(0);
    private final MemoryPackages packages = new MemoryPackages();
    private final TestProbe<Deployment.Command> entity = kit.createTestProbe();

    @BeforeEach
    void start() {
        packages.stored.addAll(Set.of(DIGEST, OTHER_DIGEST));
        ActorRef<PackageCollector.Command> collector =
                kit.spawn(PackageCollector.create(Samples.settings(), clock, name -> entity.ref(), packages));
        kit.scheduler().scheduleWithFixedDelay(Duration.ZERO, Duration.ofMillis(10), () -> {
            clock.advanceMillis(Samples.settings().registrationGrace().toMillis());
            collector.tell(new PackageCollector.Collect(Set.of("words"), Set.of()));
        }, kit.system().executionContext());
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void nothingIsDeletedBeforeEveryDeploymentHasSaidWhatItNeeds() {
        nextQuestion().tell(new DeploymentReply.Refused(FabricErrorCode.UNAVAILABLE, "moving"));
        ActorRef<DeploymentReply> again = nextQuestion();
        assertEquals(Set.of(DIGEST, OTHER_DIGEST), packages.stored);
        again.tell(new DeploymentReply.Done(Samples.deployed("words", DIGEST, Samples.role("counter", 1))));
        nextQuestion();
        assertEquals(Set.of(DIGEST), packages.stored);
    }

    @Test
    void aPackageThatIsKeptAtTheLastMomentStays() {
        ActorRef<DeploymentReply> question = nextQuestion();
        packages.keep(DIGEST);
        question.tell(new DeploymentReply.Done(DeploymentState.absent("words")));
        nextQuestion();
        assertEquals(Set.of(DIGEST), packages.stored);
    }

    private ActorRef<DeploymentReply> nextQuestion() {
        return entity.expectMessageClass(Deployment.Ask.class, Duration.ofMinutes(1)).replyTo();
    }
}
