package io.lazuli.storage.workflow;

import io.lazuli.storage.workflow.proto.Action;

/** Estimates what the actions of an episode add to a batch of the store. */
public final class ActionSizes {

    /** What an action adds beside its payloads: keys with ids, and a row that repeats its name. */
    private static final int ACTION_BYTES = 160;

    private ActionSizes() {}

    /**
     * Without what a child is told about its parent or an entity about its caller, which only the hub knows.
     *
     * @param idBytes of the workflow's id
     */
    public static long bytesOf(Action action, int idBytes) {
        long own = ACTION_BYTES + 2L * idBytes + action.getSerializedSize();
        return own + switch (action.getKindCase()) {
            case TASK -> action.getTask().getNameBytes().size() + action.getTask().getVersion().getSerializedSize();
            case CHILD, SIGNAL -> action.getSerializedSize();
            case END -> action.getEnd().getResult().getSerializedSize()
                    + (long) action.getEnd().getCarriedOverCount() * (ACTION_BYTES + idBytes);
            // The step of a call has its target.
            case ENTITY_MESSAGE -> action.getSerializedSize() + (!action.getEntityMessage().hasCall() ? 0
                    : action.getEntityMessage().getCall().getTarget().getSerializedSize());
            case TIMER, TERMINATE, KIND_NOT_SET -> 0;
        };
    }
}
