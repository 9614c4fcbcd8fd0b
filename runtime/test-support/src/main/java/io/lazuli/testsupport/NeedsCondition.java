package io.lazuli.testsupport;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Evaluates {@link Needs}. */
final class NeedsCondition implements ExecutionCondition {

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        List<Prerequisite> missing = AnnotationSupport.findAnnotation(context.getElement(), Needs.class).stream()
                .flatMap(needs -> Stream.of(needs.value())).filter(one -> !one.isPresent()).toList();
        if (missing.isEmpty()) {
            return ConditionEvaluationResult.enabled("nothing is missing");
        }
        String test = SkippedTests.nameOf(context.getRequiredTestClass())
                + context.getTestMethod().map(method -> "." + method.getName()).orElse("");
        missing.forEach(one -> SkippedTests.OF_BUILD.add(test, one));
        return ConditionEvaluationResult.disabled(missing.getFirst().remedy());
    }
}
