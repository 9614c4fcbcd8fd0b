package io.lazuli.cli.traffic;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.CloudProbe;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.kernel.FormatLevel;
import java.util.List;

/** Names the deployments in maintenance. They look healthy otherwise, so it is easily forgotten. */
final class MaintenanceRules extends ServiceCheck<List<String>> {

    MaintenanceRules() {
        super(new Check("maintenance"), FormatLevel.GATEWAY);
    }

    @Override
    public List<String> gather(CloudProbe cloud) {
        return cloud.admin().call(DeploymentApi.LIST).deployments().stream()
                .filter(deployment -> Boolean.TRUE.equals(deployment.maintenance())).map(Deployment::name).toList();
    }

    @Override
    public void judge(List<String> names, Diagnosis diagnosis) {
        diagnosis.checked(check(), Words.count(names.size(), "deployment") + " in maintenance");
        names.forEach(name -> diagnosis.add(Finding.Severity.NOTE, check(), "", name + " is in maintenance",
                "its visitors get 503 and the maintenance page",
                "when the work is done, run 'lazuli maintenance " + name + " off'"));
    }
}
