package io.lazuli.cli.doctor;

import io.lazuli.api.access.IsolationApi;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import java.util.List;

/** What fails to keep teams apart. */
final class IsolationRules {

    /**
     * @param gaps by which the code of one project reaches beyond it
     * @param exceptions that an owner may have meant, or that end by themselves
     * @param silence why the cloud did not tell; empty if it did
     */
    record Told(List<IsolationApi.Finding> gaps, List<IsolationApi.Finding> exceptions, String silence) {}

    private IsolationRules() {}

    static void judge(Told told, Finding.Severity ofGaps, Diagnosis diagnosis) {
        if (!told.silence().isEmpty()) {
            diagnosis.unchecked("", told.silence(), Check.ISOLATION);
        }
        told.gaps().forEach(gap -> add(ofGaps, gap, diagnosis));
        told.exceptions().forEach(exception -> add(Finding.Severity.NOTE, exception, diagnosis));
    }

    private static void add(Finding.Severity severity, IsolationApi.Finding found, Diagnosis diagnosis) {
        diagnosis.add(severity, Check.ISOLATION, "", found.problem(), found.consequence(), found.remedy());
    }
}
