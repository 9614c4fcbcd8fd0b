package io.lazuli.support.workflow;

import java.text.MessageFormat;
import java.util.ResourceBundle;
import java.util.function.BooleanSupplier;

/** The role's log for the code of one workflow. */
final class ReplayLog implements System.Logger {

    private final System.Logger target;
    private final String workflowId;
    private final BooleanSupplier live;

    /** @param live false while the code does what it has done before, or what has no effect */
    ReplayLog(System.Logger target, String workflowId, BooleanSupplier live) {
        this.target = target;
        this.workflowId = workflowId;
        this.live = live;
    }

    @Override
    public String getName() {
        return target.getName();
    }

    @Override
    public boolean isLoggable(Level level) {
        return live.getAsBoolean() && target.isLoggable(level);
    }

    @Override
    public void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {
        if (isLoggable(level)) {
            target.log(level, bundle, "workflow " + workflowId + ": " + message, thrown);
        }
    }

    @Override
    public void log(Level level, ResourceBundle bundle, String format, Object... values) {
        // A pattern that cannot be read must fail in each replay or in none.
        String message = values == null || values.length == 0 ? format : MessageFormat.format(format, values);
        log(level, bundle, message, (Throwable) null);
    }
}
