package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.RoleKind;

/** Reads and checks what {@code service.conf} says about a workflow role. */
public final class WorkflowConf {

    public static final String HOLD_ON_EXCEPTION = "hold-on-exception";

    private static final int DEFAULT_STEPS = 64;
    private static final int MAX_STEPS = 1_000;

    private WorkflowConf() {}

    /** How many steps one instance runs at once; 0 for other kinds. */
    static int maxSteps(SettingsReader role, RoleKind kind) {
        if (kind != RoleKind.WORKFLOW) {
            return 0;
        }
        if (role.has("heartbeat")) {
            throw role.wrong("heartbeat", "is not for kind = workflow; give its steps a time limit");
        }
        return role.has("concurrency") ? role.intIn("concurrency", 1, MAX_STEPS) : DEFAULT_STEPS;
    }

    static boolean holdsOnException(SettingsReader role, RoleKind kind) {
        if (role.has(HOLD_ON_EXCEPTION) && kind != RoleKind.WORKFLOW) {
            throw role.wrong(HOLD_ON_EXCEPTION, "is only for kind = workflow");
        }
        return role.has(HOLD_ON_EXCEPTION) && role.bool(HOLD_ON_EXCEPTION);
    }
}
