package io.lazuli.testsupport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Runs two classes with fixtures in an engine of their own. */
class FixturesTest {

    private static final List<String> EVENTS = new ArrayList<>();

    @Fixture(Fixture.Scope.CLASS)
    static final class OfClass implements AutoCloseable {

        int uses;

        @Override
        public void close() {
            EVENTS.add("one of a class is closed after " + uses + " uses");
        }
    }

    @Fixture(Fixture.Scope.JVM)
    static final class OfJvm implements AutoCloseable {

        int uses;

        @Override
        public void close() {
            EVENTS.add("that of the JVM is closed after " + uses + " uses");
        }
    }

    @ExtendWith(Fixtures.class)
    static class First {

        @Test
        void usesParameters(OfClass ofClass, OfJvm ofJvm) {
            ofClass.uses++;
            ofJvm.uses++;
        }

        @Nested
        class Inner {

            private final OfClass ofClass = Fixtures.get(OfClass.class);

            @Test
            void usesAField() {
                ofClass.uses++;
            }
        }
    }

    @ExtendWith(Fixtures.class)
    static class Second {

        @Test
        void usesParameters(OfClass ofClass, OfJvm ofJvm) {
            ofClass.uses++;
            ofJvm.uses++;
        }
    }

    @Test
    void aFixtureIsSharedWithinItsScopeAndClosedAtItsEnd() {
        EngineTestKit.engine("junit-jupiter").selectors(selectClass(First.class), selectClass(Second.class)).execute()
                .testEvents().assertStatistics(tests -> tests.succeeded(3));

        assertEquals(List.of("one of a class is closed after 2 uses", "one of a class is closed after 1 uses",
                "that of the JVM is closed after 2 uses"), EVENTS);
    }

    @Test
    void aFixtureIsRefusedOutsideOfAConstructor() {
        assertThrows(IllegalStateException.class, () -> Fixtures.get(OfClass.class));
    }
}
