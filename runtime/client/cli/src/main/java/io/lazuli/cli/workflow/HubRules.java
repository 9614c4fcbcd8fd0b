package io.lazuli.cli.workflow;

import static io.lazuli.cli.diagnosis.Finding.Severity.WARNING;

import io.lazuli.api.monitor.HubFacts;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.CloudProbe;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.kernel.FormatLevel;
import java.util.stream.Collectors;

/** Workflows and durable entities that do not go on, or soon will not. A cloud without hubs gets no line. */
final class HubRules extends ServiceCheck<HubFacts> {

    private static final Check CHECK = new Check("workflows");
    private static final int MIB_SHIFT = 20;

    HubRules() {
        super(CHECK, FormatLevel.WORKFLOWS);
    }

    @Override
    public boolean explains(Trouble trouble) {
        return TroubleApi.Kind.WORKFLOWS.isOf(trouble);
    }

    @Override
    public HubFacts gather(CloudProbe cloud) {
        return cloud.ask(HubFacts.TOPIC, HubFacts.class);
    }

    @Override
    public void judge(HubFacts facts, Diagnosis diagnosis) {
        if (facts.hubs() == 0) {
            return;
        }
        diagnosis.checked(CHECK, Words.count(facts.hubs() - facts.unreadHubs(), "hub"));
        if (facts.unreadHubs() > 0) {
            diagnosis.unchecked("", Words.count(facts.unreadHubs(), "hub") + " could not be read in time", CHECK);
        }
        facts.notable().forEach(hub -> judgeHub(hub, diagnosis));
        if (facts.notableHubs() > facts.notable().size()) {
            warn(diagnosis, "the findings of " + Words.count(facts.notableHubs() - facts.notable().size(), "more hub")
                    + " are left out", "their workflows may not go on", "see to the other hubs, and ask again");
        }
    }

    private static void judgeHub(HubFacts.Hub hub, Diagnosis diagnosis) {
        String name = "the hub " + hub.account() + "/" + hub.name();
        String options = " --hub " + hub.name() + " --account " + hub.account();
        if (hub.paused()) {
            warn(diagnosis, name + " is paused since a restore or a recovery", "it hands out no work and fires no timers",
                    "when its workflows may go on: lazuli workflow hub resume " + hub.name() + " --account " + hub.account());
        }
        if (hub.heldWorkflows() > 0) {
            warn(diagnosis, name + " holds " + Words.count(hub.heldWorkflows(), "workflow") + hub.held().stream()
                            .map(held -> "; " + quoted(held.id()) + ": " + Words.oneLine(held.reason()))
                            .collect(Collectors.joining()),
                    "a held workflow waits for other code, because the present one throws or does not match its history",
                    "roll the deployment back, or deploy code that mends the bug and keeps the old steps for old runs. "
                            + "This lists them: lazuli workflow list --status held" + options);
        }
        for (HubFacts.Unserved work : hub.unserved()) {
            if (work.entity()) {
                warn(diagnosis, "no worker of " + name + " serves the durable entity " + quoted(work.name())
                                + "; ids with operations: " + work.open(), "these operations wait until such a worker connects",
                        "start a worker that has this name, or delete these entities. "
                                + "This lists them: lazuli workflow entity list --waiting" + options);
                continue;
            }
            warn(diagnosis, "no worker of " + name + " serves the " + (work.workflow() ? "workflow " : "activity ")
                            + quoted(work.name()) + (work.version().isEmpty() ? "" : " in version " + quoted(work.version()))
                            + (work.large() ? " with a history of more than 4 MiB" : "") + "; open: " + work.open(),
                    "this work waits until such a worker connects", work.large()
                            ? "let the workers accept larger messages, and tell the hub: lazuli workflow hub create " + hub.name()
                                    + " --account " + hub.account()
                                    + " --max-item-mib N. Or terminate these, and let the code continue-as-new earlier"
                            : "start a worker that has this name, or terminate these workflows");
        }
        for (HubFacts.LongHistory history : hub.longHistories()) {
            warn(diagnosis, "the history of " + quoted(history.id()) + " in " + name + " has " + history.events() + " of "
                            + history.maxEvents() + " events and " + (history.bytes() >> MIB_SHIFT) + " of "
                            + (history.maxBytes() >> MIB_SHIFT) + " MiB",
                    "the workflow fails when it reaches either limit",
                    "let its code continue-as-new, which begins an empty history");
        }
        hub.stuckEntities().forEach(entity -> judgeEntity(entity, name, options, diagnosis));
    }

    /** The commands have no id in them, because a shell would interpret it. */
    private static void judgeEntity(HubFacts.StuckEntity entity, String hub, String options, Diagnosis diagnosis) {
        String name = "the durable entity " + quoted(entity.id()) + " in " + hub;
        String waiting = "; waiting: " + Words.count(entity.waitingOperations(), "operation");
        if (!entity.holder().isEmpty()) {
            warn(diagnosis, "the workflow " + quoted(entity.holder()) + " has locked " + name + " for "
                            + Words.count(entity.lockedMinutes(), "minute") + waiting + " and "
                            + Words.count(entity.lockRequests(), "lock request"), "all others wait until the lock ends",
                    "see what that workflow waits for, or terminate it. This lists all locks: "
                            + "lazuli workflow entity list --locked" + options);
        }
        if (!entity.failure().isEmpty()) {
            warn(diagnosis, "workers keep failing to run " + name + ": " + Words.oneLine(entity.failure()) + waiting,
                    "its operations are offered again and again, and none finishes",
                    "mend the workers' code. Or give up its state and operations: lazuli workflow entity delete ID" + options);
        }
        if (entity.full()) {
            warn(diagnosis, "the inbox of " + name + " is full" + waiting, "signals of clients to it are refused",
                    "signal it less often, or spread the load over more keys. This tells what it waits for: "
                            + "lazuli workflow entity show ID" + options);
        }
    }

    private static void warn(Diagnosis diagnosis, String problem, String consequence, String remedy) {
        diagnosis.add(WARNING, CHECK, "", problem, consequence, remedy);
    }

    private static String quoted(String text) {
        return "'" + Words.oneLine(text) + "'";
    }
}
