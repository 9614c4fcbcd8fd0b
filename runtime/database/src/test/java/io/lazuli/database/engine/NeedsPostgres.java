package io.lazuli.database.engine;

import com.typesafe.config.ConfigFactory;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips a test with one line where PostgreSQL's server is missing. Under {@code CI=true} the test fails instead. */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(NeedsPostgres.Condition.class)
public @interface NeedsPostgres {

    /** Looks where a node looks. */
    final class Condition implements ExecutionCondition {

        public static final Installations INSTALLED = new Installations(ConfigFactory.systemProperties());

        /** For a test of which only a part needs PostgreSQL. */
        public static boolean isMet(String test) {
            if (!INSTALLED.majorVersions().isEmpty()) {
                return true;
            }
            if ("true".equals(System.getenv("CI"))) {
                throw new IllegalStateException(INSTALLED.missing(0));
            }
            System.out.println(test + " is skipped: " + INSTALLED.missing(0));
            return false;
        }

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return isMet(context.getDisplayName()) ? ConditionEvaluationResult.enabled("PostgreSQL is installed")
                    : ConditionEvaluationResult.disabled(INSTALLED.missing(0));
        }
    }
}
