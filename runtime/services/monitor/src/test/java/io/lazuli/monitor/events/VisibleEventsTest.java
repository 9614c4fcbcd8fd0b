package io.lazuli.monitor.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.api.View;
import io.lazuli.monitor.events.EventLog.Event;
import io.lazuli.monitor.events.EventLog.Kind;
import io.lazuli.monitor.events.EventLog.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The name {@code cart} has gone from project to project, and is now of the second project that is called blue. */
class VisibleEventsTest {

    private static final Resource CART = Resource.deployment("cart");
    private static final List<Event> ALL = List.of(
            event(1, Kind.WARNING, null), event(2, Kind.DEPLOYMENT, null), event(3, Kind.JOB, "blue"),
            event(4, Kind.INSTANCE, "red"), event(6, Kind.DEPLOYMENT, "blue"), event(7, Kind.ACCOUNT, "blue"));

    @Test
    void aProjectSeesWhatHappenedInItAndNothingOfEarlierOwnersOfANameOrOfItsOwnName() {
        assertEquals(List.of(6L, 7L), seenBy(new Reader(Resource.project("blue")), Optional.empty()));
        assertEquals(List.of(4L), seenBy(new Reader(Resource.project("red")), Optional.empty()));
        assertEquals(List.of(2L), seenBy(new Reader(Resource.project("default")), Optional.empty()));
    }

    @Test
    void aGrantOnOneDeploymentShowsItsEventsInItsPresentProject() {
        assertEquals(List.of(6L), seenBy(new Reader(CART), Optional.empty()));
    }

    @Test
    void aReaderOfTheCloudWhoNamesAProjectStillSeesTheCloudsOwnEvents() {
        assertEquals(List.of(1L, 4L), seenBy(Caller.ADMIN, Optional.of("red")));
    }

    private static List<Long> seenBy(Caller caller, Optional<String> project) {
        View view = new View(caller, project, Map.of(CART, "blue"));
        return ALL.stream().filter(new VisibleEvents(view, Map.of("default", 0L, "red", 1L, "blue", 5L)))
                .map(Event::atMillis).toList();
    }

    private static Event event(long atMillis, Kind kind, String project) {
        return new Event(atMillis, Severity.INFO, kind, "did", "cart", "", project);
    }

    private record Reader(Resource scope) implements Caller {

        @Override
        public String principal() {
            return "token/test";
        }

        @Override
        public boolean may(Permission needed, Resource resource, String project) {
            return mayAnywhere(needed) && (scope.equals(resource) || scope.equals(Resource.project(project)));
        }

        @Override
        public boolean mayAnywhere(Permission needed) {
            return Permission.READ.includes(needed);
        }
    }
}
