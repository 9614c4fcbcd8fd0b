package io.lazuli.cli.doctor;

import io.lazuli.api.monitor.DatabaseFacts.Database;
import io.lazuli.api.monitor.DatabaseFacts.Engine;
import io.lazuli.cli.doctor.Finding.Severity;
import java.util.List;

/** Databases that do not serve or lack copies, and nodes that cannot hold one. A cloud without databases gets no line. */
final class DatabaseRules {

    /** With fewer, the loss of one node stops a database. */
    private static final int SAFE_COPIES = 3;

    private DatabaseRules() {}

    static void judge(Facts.Databases told, Diagnosis diagnosis) {
        if (!told.silence().isEmpty()) {
            diagnosis.unchecked("", told.silence(), Check.DATABASES);
        }
        List<Database> all = told.facts().databases();
        List<Database> answered = all.stream().filter(one -> one.state() != null).toList();
        if (!answered.isEmpty()) {
            diagnosis.checked(Check.DATABASES, Words.count(answered.size(), "database"));
        }
        all.stream().filter(one -> one.state() == null).forEach(one -> diagnosis.add(Severity.WARNING, Check.DATABASES, "",
                "the supervisor of the database " + one.name() + " does not answer",
                "its primary may serve on, but nothing replaces one that fails",
                "this passes within seconds after a node has gone. If it stays, read the logs of the nodes"));
        for (Database one : answered) {
            Severity severity = one.state().waits() || one.state().readOnly() ? Severity.FAILURE : Severity.WARNING;
            one.state().troubles().forEach(trouble -> diagnosis.add(
                    severity, Check.DATABASES, "", WorkRules.problem(trouble), trouble.consequence(), trouble.remedy()));
            if (one.state().wantedCopies() < SAFE_COPIES) {
                diagnosis.add(Severity.NOTE, Check.DATABASES, "", "the database " + one.name()
                                + (one.state().wantedCopies() > 1 ? " has two copies" : " has a single copy"),
                        "it stops when a node fails, and a lost disk can take all that no backup has",
                        "run three storage nodes with PostgreSQL " + one.majorVersion() + "; the copies are then added");
            }
        }
        all.stream().map(Database::majorVersion).distinct().sorted()
                .forEach(version -> judgeEngines(version, told.facts().engines(), diagnosis));
    }

    /** A large cloud may keep PostgreSQL off some of its nodes on purpose. */
    private static void judgeEngines(int version, List<Engine> engines, Diagnosis diagnosis) {
        List<Engine> lacking = engines.stream().filter(engine -> !engine.majorVersions().contains(version)).toList();
        Severity severity = engines.size() - lacking.size() < SAFE_COPIES ? Severity.WARNING : Severity.NOTE;
        lacking.forEach(engine -> diagnosis.add(severity, Check.DATABASES, engine.node(),
                engine.node() + " cannot run PostgreSQL " + version, "it can hold no copy of a database of that version",
                engine.obstacle().isEmpty() ? "install PostgreSQL " + version + " there, beside the versions that it has"
                        : engine.obstacle()));
    }
}
