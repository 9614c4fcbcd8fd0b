package io.lazuli.storage.workflow.grpc;

import io.lazuli.storage.workflow.Right;
import io.vertx.core.Context;
import java.util.HashMap;
import java.util.Map;

/** Ends calls that last when the roles that have admitted them allow them no more. For the port's event loop. */
final class RoleReviews {

    private static final long INTERVAL_MILLIS = 2_000;

    private final Context context;
    private final Gate gate;
    /** With the right that each needs, which is null if any will do. */
    private final Map<Call<?>, Right> calls = new HashMap<>();
    private boolean scheduled;

    RoleReviews(Context context, Gate gate) {
        this.context = context;
        this.gate = gate;
    }

    void watch(Call<?> call, Right right) {
        calls.put(call, right);
        call.onEnd(() -> calls.remove(call));
        schedule();
    }

    private void schedule() {
        if (!scheduled && !calls.isEmpty()) {
            scheduled = true;
            context.owner().setTimer(INTERVAL_MILLIS, fired -> review());
        }
    }

    private void review() {
        scheduled = false;
        calls.forEach((call, right) -> gate.review(call.pass, right).whenComplete((allowed, failure) -> {
            if (failure != null) {
                context.runOnContext(now -> call.fail(CallException.of(failure)));
            }
        }));
        schedule();
    }
}
