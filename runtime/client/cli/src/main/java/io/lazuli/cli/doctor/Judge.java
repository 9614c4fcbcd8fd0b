package io.lazuli.cli.doctor;

import static io.lazuli.cli.diagnosis.Finding.Severity.NOTE;
import static io.lazuli.cli.diagnosis.Finding.Severity.WARNING;

import io.lazuli.api.storage.LostBlobApi;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import io.lazuli.kernel.files.MasterKeyFile;
import java.util.Map;

/** From facts to findings. It and all rules are pure: they read no clock, file or network. */
final class Judge {

    /** Words of a node's own warning, and the check that tells the same with numbers. */
    private static final Map<String, Check> TOLD_BY_CHECK = Map.of(
            " fills up: ", Check.DISK_ROOM, " is full: ", Check.DISK_ROOM, " the others'; correct it", Check.CLOCKS);

    private Judge() {}

    static Diagnosis judge(Facts facts) {
        Diagnosis diagnosis = new Diagnosis(facts.services().stream().map(service -> service.check().check()).toList());
        NodeRules.judge(facts, diagnosis);
        WaitRules.judge(facts, diagnosis);
        CopyRules.judge(facts, diagnosis);
        ClockRules.judge(facts, diagnosis);
        PortRules.judge(facts, diagnosis);
        AgreementRules.judge(facts, diagnosis);
        SizingRules.judge(facts, diagnosis);
        GroupRules.judge(facts, diagnosis);
        CertificateRules.judge(facts, diagnosis);
        facts.services().forEach(service -> judgeService(service, diagnosis));
        for (Facts.Node node : facts.nodes()) {
            DiskRules.judge(node, diagnosis);
            JvmRules.judge(node, facts.nowMillis(), diagnosis);
            facts.cloud().map(cloud -> cloud.limitProblems().get(node.id())).ifPresent(problem -> diagnosis.add(
                    NOTE, Check.MEMORY, node.id(), "for roles and builds on " + node.id() + ", " + problem,
                    "a role can go beyond its limits, and slow the node or take its memory for a moment",
                    "let the node make cgroups, as with Delegate= in its service; see the page \"Resources\" of the manual"));
            passOnWarnings(node, diagnosis);
        }
        if (facts.cloud().isPresent()) {
            diagnosis.checked(Check.WARNINGS, "what the nodes warn of by themselves");
        }
        return diagnosis;
    }

    private static <F> void judgeService(Facts.OfService<F> service, Diagnosis diagnosis) {
        service.facts().ifPresentOrElse(facts -> service.check().judge(facts, diagnosis),
                () -> diagnosis.unchecked("", service.failure(), service.check().failsAs()));
    }

    private static Finding.Severity severityOf(String warning) {
        if (warning.contains(LostBlobApi.WARNING_PREFIX)) {
            return Finding.Severity.FAILURE;
        }
        // A cloud that never had a master key is as well as it was before its upgrade.
        return warning.contains(MasterKeyFile.WARNING_OF_NONE) ? NOTE : WARNING;
    }

    private static void passOnWarnings(Facts.Node node, Diagnosis diagnosis) {
        for (String warning : node.member().warnings()) {
            boolean told = diagnosis.findings().stream().anyMatch(finding -> finding.node().equals(node.id())
                    && TOLD_BY_CHECK.entrySet().stream()
                            .anyMatch(words -> words.getValue().equals(finding.check()) && warning.contains(words.getKey())));
            if (!told && !WaitRules.tells(warning)) {
                int advice = warning.indexOf("; ");
                diagnosis.add(severityOf(warning), Check.WARNINGS, node.id(),
                        node.id() + " warns: " + (advice < 0 ? warning : warning.substring(0, advice)),
                        "'lazuli status' shows this warning until its cause is gone",
                        advice < 0 ? "read the log of " + node.id() : warning.substring(advice + 2));
            }
        }
    }
}
