package io.lazuli.cli.team;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.image.SandboxTrial;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.NodeTrial;
import java.util.List;
import org.junit.jupiter.api.Test;

class SandboxRulesTest {

    private static Diagnosis judge(boolean hasImages) {
        SandboxRules rules = new SandboxRules();
        Diagnosis diagnosis = new Diagnosis(List.of(rules.check()));
        List<NodeTrial> nodes = List.of(new NodeTrial("a", List.of(), ""), new NodeTrial("b", List.of(), "timed out"),
                new NodeTrial("c", List.of(new SandboxTrial.Failure(SandboxTrial.LAYER, "AppArmor")), ""));
        rules.judge(new SandboxRules.Trials(nodes, hasImages), diagnosis);
        return diagnosis;
    }

    private static List<String> findings(boolean hasImages) {
        return judge(hasImages).findings().stream().map(found -> found.severity() + " " + found.problem()).toList();
    }

    @Test
    void aLayerThatFailsIsAWarningOnlyInACloudWithImages() {
        assertEquals(List.of("NOTE c cannot unpack the layers of images"), findings(false));
        assertEquals(List.of("WARNING c cannot unpack the layers of images"), findings(true));
    }

    @Test
    void aSilentNodeCountsAsNotChecked() {
        assertEquals(List.of("b"), judge(false).unchecked().stream().map(Diagnosis.Unchecked::node).toList());
    }
}
