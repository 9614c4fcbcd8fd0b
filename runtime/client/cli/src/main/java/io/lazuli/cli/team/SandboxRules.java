package io.lazuli.cli.team;

import io.lazuli.api.image.ImageNodes;
import io.lazuli.api.image.SandboxTrial;
import io.lazuli.api.monitor.DiagnosisApi;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.CloudProbe;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import io.lazuli.cli.diagnosis.NodeTrial;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.config.AgreedSetting;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;

/** What fails when the nodes try a sandbox, a network and a layer. Other checks warn of the first two where they are in use. */
final class SandboxRules extends ServiceCheck<SandboxRules.Trials> {

    private static final Check CHECK = new Check("sandboxes");
    private static final int MAX_PARALLEL = 16;

    record Trials(List<NodeTrial> nodes, boolean hasImages) {}

    SandboxRules() {
        super(CHECK, FormatLevel.DURABLE_VOLUMES);
    }

    @Override
    public Trials gather(CloudProbe cloud) {
        if (cloud.nodes().stream().noneMatch(node -> "production".equals(node.settings().get(AgreedSetting.MODE.key())))) {
            return new Trials(List.of(), false);
        }
        return new Trials(cloud.admin().call(DiagnosisApi.MEMBERS).formatLevels().keySet().stream().sorted()
                .gather(Gatherers.mapConcurrent(MAX_PARALLEL, node -> NodeTrial.ask(cloud.admin(), node)))
                .flatMap(Optional::stream).toList(),
                cloud.factsOf(ImageNodes.class).filter(images -> !images.nodes().isEmpty()).isPresent());
    }

    @Override
    public void judge(Trials trials, Diagnosis diagnosis) {
        long answers = trials.nodes().stream().filter(trial -> trial.silence().isEmpty()).count();
        if (answers > 0) {
            diagnosis.checked(CHECK, "a sandbox, a network and a layer on " + Words.count(answers, "node"));
        }
        for (NodeTrial trial : trials.nodes()) {
            if (!trial.silence().isEmpty()) {
                diagnosis.unchecked(trial.node(), trial.silence(), CHECK);
            }
            for (SandboxTrial.Failure failure : trial.failures()) {
                boolean harms = trials.hasImages() && failure.part().equals(SandboxTrial.LAYER);
                diagnosis.add(harms ? Finding.Severity.WARNING : Finding.Severity.NOTE, CHECK, trial.node(),
                        trial.node() + " cannot " + failure.action(), "roles that need this do not start there",
                        Words.oneLine(failure.reason()));
            }
        }
    }
}
