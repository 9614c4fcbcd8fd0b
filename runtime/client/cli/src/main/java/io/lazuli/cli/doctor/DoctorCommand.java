package io.lazuli.cli.doctor;

import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import io.lazuli.cli.terminal.Console;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Examines a cloud and prints the diagnosis. The worst finding decides the exit code. */
@Command(name = "doctor", description = "Finds what is wrong with a cloud, also one that does not start, and says what to do.",
        footer = "%nExit status: 0 well, 3 warnings, 4 failures; 1 nothing could be examined, 2 wrong arguments.")
public final class DoctorCommand extends ExaminingCommand {

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(names = "--strict", description = "Count work that fails, and gaps between teams, as warnings and not as notes.")
    private boolean strict;

    @Override
    public Integer call() {
        Examination examination = examination();
        Facts facts = examination.facts();
        Diagnosis diagnosis = Judge.judge(facts);
        Finding.Severity severity = strict ? Finding.Severity.WARNING : Finding.Severity.NOTE;
        examination.troubles(facts, true)
                .ifPresent(troubles -> WorkRules.judge(troubles, examination.checks(), severity, diagnosis));
        examination.isolation(facts).ifPresent(told -> IsolationRules.judge(told, severity, diagnosis));
        if (json) {
            printJson(diagnosis.json(examination::scrub));
        } else {
            console().print(Console.plain(examination.scrub(diagnosis.text())));
        }
        return diagnosis.exitCode();
    }
}
