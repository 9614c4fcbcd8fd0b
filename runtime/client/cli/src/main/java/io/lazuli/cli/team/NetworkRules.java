package io.lazuli.cli.team;

import io.lazuli.api.access.IsolationApi;
import io.lazuli.api.network.NetworkApi;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.CloudProbe;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.kernel.FormatLevel;

/** The networks of projects. The shared network is a note also with {@code --strict}, because it is an owner's choice. */
final class NetworkRules extends ServiceCheck<NetworkApi.Examined> {

    private static final Check NETWORKS = new Check("networks");

    NetworkRules() {
        super(NETWORKS, FormatLevel.NETWORKS);
    }

    @Override
    public NetworkApi.Examined gather(CloudProbe cloud) {
        return cloud.ask(NetworkApi.TOPIC, NetworkApi.Examined.class);
    }

    @Override
    public void judge(NetworkApi.Examined networks, Diagnosis diagnosis) {
        if (networks.projects() > 0) {
            diagnosis.checked(NETWORKS, "own networks in " + Words.count(networks.projects(), "project"));
        }
        networks.faults().forEach(fault -> add(Finding.Severity.WARNING, fault, diagnosis));
        networks.notes().forEach(note -> add(Finding.Severity.NOTE, note, diagnosis));
    }

    private static void add(Finding.Severity severity, IsolationApi.Finding found, Diagnosis diagnosis) {
        diagnosis.add(severity, NETWORKS, "", found.problem(), found.consequence(), found.remedy());
    }
}
