package io.lazuli.cli.database;

import io.lazuli.api.monitor.DatabaseFacts;
import io.lazuli.api.monitor.DatabaseFacts.Database;
import io.lazuli.api.monitor.DatabaseFacts.Engine;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.CloudProbe;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding.Severity;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.kernel.FormatLevel;
import java.util.List;

/** Databases that do not serve or lack copies, and nodes that cannot hold one. A cloud without databases gets no line. */
final class DatabaseRules extends ServiceCheck<DatabaseFacts> {

    private static final Check CHECK = new Check("databases");
    /** With fewer, the loss of one node stops a database. */
    private static final int SAFE_COPIES = 3;

    DatabaseRules() {
        super(CHECK, FormatLevel.DATABASES);
    }

    @Override
    public boolean explains(Trouble trouble) {
        return TroubleApi.Kind.DATABASE.isOf(trouble);
    }

    @Override
    public DatabaseFacts gather(CloudProbe cloud) {
        return cloud.ask(DatabaseFacts.TOPIC, DatabaseFacts.class);
    }

    @Override
    public void judge(DatabaseFacts facts, Diagnosis diagnosis) {
        List<Database> all = facts.databases();
        List<Database> answered = all.stream().filter(one -> one.state() != null).toList();
        if (!answered.isEmpty()) {
            diagnosis.checked(CHECK, Words.count(answered.size(), "database"));
        }
        all.stream().filter(one -> one.state() == null).forEach(one -> diagnosis.add(Severity.WARNING, CHECK, "",
                "the supervisor of the database " + one.name() + " does not answer",
                "its primary may serve on, but nothing replaces one that fails",
                "this passes within seconds after a node has gone. If it stays, read the logs of the nodes"));
        for (Database one : answered) {
            Severity severity = one.state().waits() || one.state().readOnly() ? Severity.FAILURE : Severity.WARNING;
            one.state().troubles().forEach(trouble -> diagnosis.add(
                    severity, CHECK, "", Words.problem(trouble), trouble.consequence(), trouble.remedy()));
            if (one.state().wantedCopies() < SAFE_COPIES) {
                diagnosis.add(Severity.NOTE, CHECK, "", "the database " + one.name()
                                + (one.state().wantedCopies() > 1 ? " has two copies" : " has a single copy"),
                        "it stops when a node fails, and a lost disk can take all that no backup has",
                        "run three storage nodes with PostgreSQL " + one.majorVersion() + "; the copies are then added");
            }
        }
        all.stream().map(Database::majorVersion).distinct().sorted()
                .forEach(version -> judgeEngines(version, facts.engines(), diagnosis));
    }

    /** A large cloud may keep PostgreSQL off some of its nodes on purpose. */
    private static void judgeEngines(int version, List<Engine> engines, Diagnosis diagnosis) {
        List<Engine> lacking = engines.stream().filter(engine -> !engine.majorVersions().contains(version)).toList();
        Severity severity = engines.size() - lacking.size() < SAFE_COPIES ? Severity.WARNING : Severity.NOTE;
        lacking.forEach(engine -> diagnosis.add(severity, CHECK, engine.node(),
                engine.node() + " cannot run PostgreSQL " + version, "it can hold no copy of a database of that version",
                engine.obstacle().isEmpty() ? "install PostgreSQL " + version + " there, beside the versions that it has"
                        : engine.obstacle()));
    }
}
