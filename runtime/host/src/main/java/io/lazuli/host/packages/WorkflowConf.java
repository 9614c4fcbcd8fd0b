package io.lazuli.host.packages;

import io.lazuli.host.RoleKind;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.support.workflow.Signature;

/** Reads and checks what {@code service.conf} says about a workflow role. */
final class WorkflowConf {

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

    static void checkTypes(RoleManifest role, Class<?> roleClass) throws InvalidPackageException {
        try {
            Signature.of(roleClass);
        } catch (IllegalArgumentException | TypeNotPresentException | LinkageError e) {
            throw new InvalidPackageException(
                    InvalidPackageException.Code.UNUSABLE_CLASS, "role '" + role.name() + "': " + e.getMessage());
        }
    }
}
