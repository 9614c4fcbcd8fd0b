package io.lazuli.cli.team;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.image.ImageNodes;
import io.lazuli.api.image.ImageNodes.ImageNode;
import io.lazuli.cli.diagnosis.Diagnosis;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImageNodeRulesTest {

    @Test
    void theDoctorNamesWhatEachNodeLacks() {
        ImageNodeRules rules = new ImageNodeRules();
        Diagnosis diagnosis = new Diagnosis(List.of(rules.check()));
        rules.judge(new ImageNodes(List.of(new ImageNode("a", "", ""), new ImageNode("b", "install runc", "install uidmap"),
                new ImageNode("c", "", "install uidmap"))), diagnosis);
        assertEquals(List.of("b WARNING install runc", "c NOTE install uidmap"), diagnosis.findings().stream()
                .map(found -> found.node() + " " + found.severity() + " " + found.remedy().split(";", 2)[0]).sorted().toList());
    }
}
