package io.lazuli.support.workflow;

import io.lazuli.role.Child;
import java.lang.reflect.Type;

/** A child workflow. */
final class ChildCall<T> extends Call<T> implements Child<T> {

    private final String role;
    private final String id;

    ChildCall(Flow flow, String role, String id, String input, Type resultType) {
        super(flow, resultType);
        this.role = role;
        this.id = id;
        work(step -> new Action.StartChild(step, role, id, input));
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    void failed(Failure failure) {
        failFinally(role, " has ended without a result: ", failure);
    }

    @Override
    void stop() {
        execution.cancel(this);
    }

    @Override
    public String toString() {
        return "the child '" + id + "'";
    }
}
