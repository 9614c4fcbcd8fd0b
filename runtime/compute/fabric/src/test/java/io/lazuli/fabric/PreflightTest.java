package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.FabricException;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.ProgramSearch.Missing;
import io.lazuli.spec.agent.ProgramSearch.Need;
import io.lazuli.spec.agent.ProgramSearch.Needs;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PreflightTest {

    private static final Need NODE = new Need("web", "node", "", true);
    private static final Need UNSURE = new Need("web", "node", "", false);

    @Test
    void whatNoNodeHasRefusesAnUpdateAndTheFirstDeployOfAFolder() {
        for (boolean folder : List.of(true, false)) {
            assertEquals("role 'web' needs the program 'node', which is missing on every compute node (node-1, node-2); "
                    + "install it there, on the PATH of the node. Nothing was changed", assertThrows(FabricException.class,
                            () -> Preflight.judge(survey(NODE, folder, true, true), web(1), !folder)).getMessage());
        }
    }

    @Test
    void whatMayStillWorkIsOnlyWarnedOf() {
        assertWarns("missing on node-1;", Preflight.judge(survey(NODE, true, false, true), web(1), true));
        assertWarns("missing on node-1, node-2;", Preflight.judge(survey(NODE, true, true, false), web(1), true));
        assertWarns("every compute node", Preflight.judge(survey(UNSURE, true, true, true), web(1), true));
        assertWarns("every compute node", Preflight.judge(survey(NODE, true, true, true), web(0), true));
        assertWarns("every compute node", Preflight.judge(survey(NODE, false, true, true), web(1), false));
    }

    private static void assertWarns(String wanted, List<String> warnings) {
        assertTrue(warnings.size() == 1 && warnings.getFirst().contains(wanted), warnings.toString());
    }

    private static Preflight.Survey survey(Need need, boolean folder, boolean secondLacks, boolean complete) {
        return new Preflight.Survey(new Needs(folder, List.of(need)), List.of(new Missing(new NodeId("node-1"), List.of(need)),
                new Missing(new NodeId("node-2"), secondLacks ? List.of(need) : List.of())), complete, false);
    }

    private static List<RoleSpec> web(int instances) {
        return List.of(new RoleSpec("web", RoleKind.WEB, "", Isolation.PROCESS, 128, 0, Map.of(), instances));
    }
}
