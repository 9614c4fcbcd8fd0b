package io.lazuli.cli.doctor;

import static io.lazuli.cli.diagnosis.Finding.Severity.WARNING;

import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.kernel.config.AgreedSetting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Whether the nodes have the same settings, where they must, and the same versions. */
final class AgreementRules {

    private static final String UPGRADE = "bring all nodes to the same version, one after the other";

    private AgreementRules() {}

    static void judge(Facts facts, Diagnosis diagnosis) {
        settings(facts.nodes(), diagnosis);
        versions(facts.nodes(), diagnosis);
        if (facts.cloud().filter(Facts.Cloud::older).isPresent()) {
            diagnosis.add(WARNING, Check.VERSIONS, "", "the management API is of an older version of Lazuli than this command",
                    "the doctor cannot examine the nodes through it", "name a newer node with --endpoint, or " + UPGRADE);
        }
    }

    private static void settings(List<Facts.Node> nodes, Diagnosis diagnosis) {
        nodes.stream().filter(node -> node.measures().settings().isEmpty())
                .forEach(node -> diagnosis.unchecked(node.id(), node.silence(), Check.CONFIGURATION));
        long known = nodes.stream().filter(node -> !node.measures().settings().isEmpty()).count();
        if (known > 1) {
            diagnosis.checked(Check.CONFIGURATION, "the keys that must agree, on " + known + " nodes");
        } else if (known == 1) {
            diagnosis.unchecked("", "there is no second node to compare with", Check.CONFIGURATION);
        }
        for (AgreedSetting setting : AgreedSetting.values()) {
            Map<String, List<String>> values = nodesBy(nodes, node -> Optional
                    .ofNullable(node.measures().settings().get(setting.key()))
                    .filter(value -> node.member().stores() || !setting.isOfStorageNodes()).map(setting::shown).orElse(null));
            if (values.size() > 1) {
                String differences = setting.isSecret()
                        ? values.values().stream().map(ids -> String.join(", ", ids))
                                .collect(Collectors.joining("; another on ", "one value on ", ""))
                        : words(values);
                diagnosis.add(WARNING, Check.CONFIGURATION, "", setting.key() + " differs: " + differences, setting.consequence(),
                        "set the same value on all " + (setting.isOfStorageNodes() ? "storage nodes" : "nodes")
                                + ", and restart those that change");
            }
        }
    }

    private static void versions(List<Facts.Node> nodes, Diagnosis diagnosis) {
        for (Facts.Node node : nodes) {
            if (NodeRules.isOlder(node)) {
                diagnosis.add(WARNING, Check.VERSIONS, node.id(), node.id() + " runs an older version of Lazuli",
                        "the doctor cannot examine it, and the cloud refuses what only newer versions know", UPGRADE);
            } else if (node.measures().build().isEmpty()) {
                diagnosis.unchecked(node.id(), node.answered() ? "it does not know its build" : node.silence(), Check.VERSIONS);
            }
        }
        Map<String, List<String>> builds = nodesBy(nodes, node -> node.measures().build().isEmpty() ? null
                : "build " + node.measures().build());
        if (!builds.isEmpty()) {
            diagnosis.checked(Check.VERSIONS, words(builds));
        }
        if (builds.size() > 1) {
            diagnosis.add(WARNING, Check.VERSIONS, "", "the nodes run different builds of Lazuli: " + words(builds),
                    "they work together, but a request may be served by older rules, and new functions wait for the last node",
                    UPGRADE);
        }
        Map<String, List<String>> jdks = nodesBy(nodes, node -> node.measures().jvm().filter(jvm -> node.answered())
                .map(jvm -> "JDK " + jvm.feature()).orElse(null));
        if (jdks.size() > 1) {
            diagnosis.add(WARNING, Check.JDK, "", "the nodes run different JDKs: " + words(jdks),
                    "a role that was compiled for the newer one fails on the others", "use one version on all nodes");
        }
    }

    /** Nodes whose value is null are left out. */
    private static Map<String, List<String>> nodesBy(List<Facts.Node> nodes, Function<Facts.Node, String> valueOf) {
        Map<String, List<String>> ids = new LinkedHashMap<>();
        for (Facts.Node node : nodes) {
            String value = valueOf.apply(node);
            if (value != null) {
                ids.computeIfAbsent(value, key -> new ArrayList<>()).add(node.id());
            }
        }
        return ids;
    }

    private static String words(Map<String, List<String>> ids) {
        return ids.entrySet().stream()
                .map(entry -> (entry.getKey().isEmpty() ? "empty" : entry.getKey()) + " on "
                        + String.join(", ", entry.getValue()))
                .collect(Collectors.joining("; "));
    }
}
