package io.lazuli.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.api.View;
import io.lazuli.api.audit.AuditApi.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The project shop was created at 100, after an earlier one of that name. It got the deployment cart from wiki. */
class ReadershipTest {

    private static final List<LogEntry> LOG = List.of(
            entry(50, "deployment/cart", "shop"), entry(110, "deployment/cart", "wiki"), entry(120, "deployment/cart", "shop"),
            entry(130, "account/shop", "shop"), entry(140, "cloud", ""), entry(150, "deployment/old", "gone"));

    private record Owner(Resource scope) implements Caller {

        @Override
        public String principal() {
            return "token/owner";
        }

        @Override
        public boolean may(Permission needed, Resource resource, String project) {
            return scope.equals(resource) || scope.equals(Resource.project(project));
        }

        @Override
        public boolean mayAnywhere(Permission needed) {
            return true;
        }
    }

    @Test
    void theOwnerOfAProjectReadsNothingOfAnEarlierOneOfItsName() {
        assertEquals(List.of(120L, 130L), readBy(new Owner(Resource.project("shop"))));
    }

    @Test
    void theOwnerOfADeploymentReadsOnlyItsTimeInItsPresentProject() {
        assertEquals(List.of(120L), readBy(new Owner(Resource.deployment("cart"))));
    }

    @Test
    void theOwnerOfTheCloudReadsAll() {
        assertEquals(LOG.size(), readBy(Caller.ADMIN).size());
    }

    private static List<Long> readBy(Caller caller) {
        View view = new View(caller, Optional.empty(), Map.of(Resource.deployment("cart"), "shop"));
        return LOG.stream().filter(new Readership(view, Map.of("shop", 100L, "wiki", 1L))).map(entry -> entry.key().atMillis())
                .toList();
    }

    private static LogEntry entry(long atMillis, String resource, String project) {
        return new LogEntry(new EntryKey(atMillis, 0, 0), "one", 1,
                new LogEntry.Request(Kind.CHANGE, "admin", "", "", "", resource, project, "", 200, ""));
    }
}
