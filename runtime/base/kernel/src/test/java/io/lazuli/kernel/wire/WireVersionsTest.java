package io.lazuli.kernel.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.JSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * What nodes of two versions understand of each other: the same numbers stand for records and enums that have grown.
 */
class WireVersionsTest {

    enum Colour { RED, BLUE }

    enum LaterColour { GREEN, BLUE, RED }

    record Point(int x) {}

    record LaterPoint(int x, String label) {}

    record Picture(Point first, List<Point> more, Map<String, Object> any, Colour colour) implements WireMessage {}

    record LaterPicture(
            LaterPoint first, List<LaterPoint> more, Map<String, Object> any, LaterColour colour, long size,
            boolean open, char letter, String text, Optional<Point> optional, List<Point> list, Set<Point> set,
            Map<String, Point> map, Instant at, LaterPoint point)
            implements WireMessage {}

    record LaterKind(String text) implements WireMessage {}

    private static final WireCatalog TODAY = registrar -> registrar
            .message(9100, Colour.class).message(9101, Point.class).message(9102, Picture.class)
            .message(9103, TestCatalog.Text.class);
    private static final WireCatalog LATER = registrar -> registrar
            .message(9100, LaterColour.class).message(9101, LaterPoint.class).message(9102, LaterPicture.class)
            .message(9103, TestCatalog.Text.class).message(9104, LaterKind.class);

    /** The serializer of a node of one version. */
    private abstract static class VersionSerializer extends JSerializer {

        private final KryoWireSerializer serializer;

        VersionSerializer(ExtendedActorSystem system, WireCatalog catalog) {
            serializer = new KryoWireSerializer(system, WireRegistry.of(List.of(catalog)));
        }

        @Override
        public int identifier() {
            return KryoWireSerializer.IDENTIFIER;
        }

        @Override
        public boolean includeManifest() {
            return false;
        }

        @Override
        public byte[] toBinary(Object message) {
            return serializer.toBinary(message);
        }

        @Override
        public Object fromBinaryJava(byte[] bytes, Class<?> manifest) {
            return serializer.fromBinaryJava(bytes, manifest);
        }
    }

    /** Made by Pekko. */
    public static final class Today extends VersionSerializer {

        public Today(ExtendedActorSystem system) {
            super(system, TODAY);
        }
    }

    /** Made by Pekko. */
    public static final class Later extends VersionSerializer {

        public Later(ExtendedActorSystem system) {
            super(system, LATER);
        }
    }

    private static ActorTestKit today;
    private static ActorTestKit later;
    private static KryoWireSerializer ofToday;
    private static KryoWireSerializer ofLater;

    @BeforeAll
    static void start() {
        today = node("today", Today.class);
        later = node("later", Later.class);
        ExtendedActorSystem system = (ExtendedActorSystem) Adapter.toClassic(today.system());
        ofToday = new KryoWireSerializer(system, WireRegistry.of(List.of(TODAY)));
        ofLater = new KryoWireSerializer(system, WireRegistry.of(List.of(LATER)));
    }

    private static ActorTestKit node(String name, Class<?> serializer) {
        String own = "pekko.actor.serializers.lazuli-wire = \"" + serializer.getName() + "\"";
        return ActorTestKit.create(name, ConfigFactory.parseString(own)
                .withFallback(WireBetweenNodesTest.CONFIG).withFallback(ConfigFactory.load()));
    }

    @AfterAll
    static void stop() {
        later.shutdownTestKit();
        today.shutdownTestKit();
    }

    @Test
    void addedComponentsAreSkippedAtEveryDepth() {
        LaterPoint point = new LaterPoint(1, "one");
        LaterPicture sent = new LaterPicture(
                point, List.of(point, new LaterPoint(2, "two")), Map.of("k", List.of(point)), LaterColour.RED, 7, true,
                'x', "text", Optional.empty(), List.of(), Set.of(), Map.of(), Instant.EPOCH, point);
        Picture expected = new Picture(
                new Point(1), List.of(new Point(1), new Point(2)), Map.of("k", List.of(new Point(1))), Colour.RED);
        assertEquals(expected, ofToday.fromBinaryJava(ofLater.toBinary(sent), null));
    }

    @Test
    void absentComponentsHaveTheirDefaults() {
        Picture sent = new Picture(new Point(1), List.of(new Point(2)), Map.of("k", new Point(3)), Colour.BLUE);
        LaterPicture expected = new LaterPicture(
                new LaterPoint(1, null), List.of(new LaterPoint(2, null)), Map.of("k", new LaterPoint(3, null)),
                LaterColour.BLUE, 0, false, '\0', null, Optional.empty(), List.of(), Set.of(), Map.of(), null, null);
        assertEquals(expected, ofLater.fromBinaryJava(ofToday.toBinary(sent), null));
    }

    /** Even what cannot be read is skipped where it is in an added component. */
    @Test
    void unknownKindsInAddedComponentsDoNoHarm() {
        record Grown(String text, Object any) {}
        WireCatalog grown = registrar -> registrar.message(9103, Grown.class).message(9104, LaterKind.class);
        KryoWireSerializer writer = new KryoWireSerializer(
                (ExtendedActorSystem) Adapter.toClassic(today.system()), WireRegistry.of(List.of(grown)));
        byte[] written = writer.toBinary(new Grown("kept", new LaterKind("new")));
        assertEquals(new TestCatalog.Text("kept"), ofToday.fromBinaryJava(written, null));
    }

    @Test
    void constantsTravelByNameAndUnknownOnesAreRefused() {
        byte[] sent = ofLater.toBinary(withUnknownConstant());
        WireException refusal = assertThrows(WireException.class, () -> ofToday.fromBinaryJava(sent, null));
        assertTrue(refusal.getMessage().contains("GREEN"), refusal.getMessage());
    }

    @Test
    void unknownKindOfMessageCostsThatMessageOnly() {
        TestProbe<WireMessage> probe = today.createTestProbe();
        ActorRef<WireMessage> remote = ActorRefResolver.get(later.system())
                .resolveActorRef(ActorRefResolver.get(today.system()).toSerializationFormat(probe.getRef()));
        remote.tell(new TestCatalog.Text("before"));
        assertEquals(new TestCatalog.Text("before"), probe.receiveMessage());
        for (WireMessage unknown : List.of(new LaterKind("new"), withUnknownConstant())) {
            LoggingTestKit refusal = LoggingTestKit.error("Failed to deserialize").withCause(WireException.class);
            refusal.expect(today.system(), () -> {
                remote.tell(unknown);
                return null;
            });
        }
        remote.tell(new TestCatalog.Text("after"));
        assertEquals(new TestCatalog.Text("after"), probe.receiveMessage());
    }

    private static LaterPicture withUnknownConstant() {
        return new LaterPicture(
                null, List.of(), Map.of(), LaterColour.GREEN, 0, false, 'x', "", Optional.empty(), List.of(), Set.of(),
                Map.of(), null, null);
    }
}
