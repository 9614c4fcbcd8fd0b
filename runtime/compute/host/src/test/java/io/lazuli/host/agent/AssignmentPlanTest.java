package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.host.agent.AssignmentPlan.Held;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.VolumeOptions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AssignmentPlanTest {

    private static final InstanceKey A = InstanceKey.parse("d/r/0");
    private static final InstanceKey B = InstanceKey.parse("d/r/1");

    @Test
    void startsWhatIsMissingAndStopsWhatIsNotListed() {
        AssignmentPlan plan = AssignmentPlan.of(List.of(spec(A, 1)), List.of(new Held(spec(B, 1), false)), 10);
        assertEquals(new AssignmentPlan(List.of(spec(A, 1)), List.of(new CopyId(B, 1))), plan);
    }

    @Test
    void keepsWhatRuns() {
        assertEquals(new AssignmentPlan(List.of(), List.of()),
                AssignmentPlan.of(List.of(spec(A, 1)), List.of(new Held(spec(A, 1), false)), 10));
    }

    @Test
    void aNewGenerationIsStartedWhenTheOldHasFinished() {
        assertEquals(new AssignmentPlan(List.of(), List.of(new CopyId(A, 1))),
                AssignmentPlan.of(List.of(spec(A, 2)), List.of(new Held(spec(A, 1), false)), 10));
        assertEquals(new AssignmentPlan(List.of(), List.of()),
                AssignmentPlan.of(List.of(spec(A, 2)), List.of(new Held(spec(A, 1), true)), 10));
        assertEquals(new AssignmentPlan(List.of(spec(A, 2)), List.of()), AssignmentPlan.of(List.of(spec(A, 2)), List.of(), 10));
    }

    @Test
    void takesNoMoreThanItsMaximum() {
        AssignmentPlan plan = AssignmentPlan.of(List.of(spec(A, 1), spec(B, 1)),
                List.of(new Held(spec(InstanceKey.parse("d/x/0"), 1), true)), 2);
        assertEquals(new AssignmentPlan(List.of(spec(A, 1)), List.of()), plan);
    }

    @Test
    void onlyAWebInstanceStartsBesideOneOfAnotherVersionEvenOnAFullNode() {
        for (RoleKind kind : List.of(RoleKind.WEB, RoleKind.WORKER)) {
            List<InstanceSpec> next = List.of(spec(kind, 2, 2));
            List<Held> old = List.of(new Held(spec(kind, 1, 0), true));
            assertEquals(kind == RoleKind.WEB ? next : List.of(), AssignmentPlan.of(next, old, 1).toStart());
            assertEquals(List.of(), AssignmentPlan.of(List.of(spec(kind, 2, 0)), old, 1).toStart(), "a restart");
            assertEquals(List.of(), AssignmentPlan.of(List.of(spec(kind, 1, 0)), old, 1).toStart(),
                    "wanted again while it stops");
        }
    }

    @Test
    void noCopiesOverlapIfEitherStopsFirst() {
        InstanceSpec plain = spec(RoleKind.WEB, 1, 0);
        InstanceSpec first = new InstanceSpec(A, 2, "0".repeat(64), RoleKind.WEB, "t.T", Isolation.NODE, Map.of(), 1_000, 64,
                RoleOptions.NONE.withVolumes(new VolumeOptions(List.of(), true, "", 0)), 2);
        assertEquals(List.of(), AssignmentPlan.of(List.of(first), List.of(new Held(plain, true)), 1).toStart());
        assertEquals(List.of(), AssignmentPlan.of(List.of(plain), List.of(new Held(first, true)), 1).toStart());
    }

    private static InstanceSpec spec(RoleKind kind, long generation, long roleGeneration) {
        return new InstanceSpec(A, generation, "0".repeat(64), kind, "t.T", Isolation.NODE, Map.of(), 1_000, 64,
                RoleOptions.NONE, roleGeneration);
    }

    private static InstanceSpec spec(InstanceKey key, long generation) {
        return new InstanceSpec(key, generation, "0".repeat(64), RoleKind.WORKER, "t.T", Isolation.NODE, Map.of(), 1_000, 64);
    }
}
