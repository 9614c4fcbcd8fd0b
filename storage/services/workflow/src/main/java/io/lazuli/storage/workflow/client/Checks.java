package io.lazuli.storage.workflow.client;

import com.google.protobuf.StringValue;
import io.lazuli.storage.workflow.EntityIds;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.Trace;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Checks what clients send against the limits. Each method throws {@link WorkflowException}, which names the limit. */
public final class Checks {

    private static final int MAX_QUOTED_CHARS = 40;

    private Checks() {}

    public static String id(String id) {
        text("an id", id, WorkflowLimits.MAX_ID_BYTES);
        if (EntityIds.isEntity(id)) {
            throw new WorkflowException(Reason.INVALID, "an id with @ in front names a durable entity, not a workflow");
        }
        return id;
    }

    /** Returns the id with its name in lower case. */
    public static String entityId(String id) {
        String normalized = EntityIds.normalized(id);
        if (normalized.length() > WorkflowLimits.MAX_ENTITY_ID_CHARS) {
            throw new WorkflowException(Reason.INVALID, "the id of an entity has at most " + WorkflowLimits.MAX_ENTITY_ID_CHARS
                    + " characters, not " + normalized.length());
        }
        text("the id of an entity", id, Integer.MAX_VALUE);
        if (!EntityIds.isWellFormed(id)) {
            throw new WorkflowException(Reason.INVALID, "the id of an entity has the form @name@key, unlike '" + id + "'");
        }
        return normalized;
    }

    /** Returns the id of the entity with its name in lower case. */
    static String operation(String entityId, String name, StringValue input, String requestId) {
        name("an operation", name);
        payload("an input", input);
        requestId(requestId);
        return entityId(entityId);
    }

    static void requestId(String id) {
        atMost("the id of a request", id.getBytes(StandardCharsets.UTF_8).length, WorkflowLimits.MAX_ID_BYTES);
    }

    /** @param what such as {@code a signal} */
    public static void name(String what, String name) {
        text("the name of " + what, name, WorkflowLimits.MAX_NAME_BYTES);
    }

    /** @param what such as {@code an input} */
    public static void payload(String what, StringValue payload) {
        // The size of the message is known at once. It is more than that of its text by the tag and the length.
        if (payload.getSerializedSize() > WorkflowLimits.MAX_PAYLOAD_BYTES) {
            atMost(what, payload.getValueBytes().size(), WorkflowLimits.MAX_PAYLOAD_BYTES);
        }
    }

    static void started(Started started) {
        name("a workflow", started.getName());
        call(started.getVersion(), started.getInput(), started.getTagsMap(), started.getTrace());
        atMost("the id of an execution", started.getExecution().getSerializedSize(), WorkflowLimits.MAX_ID_BYTES);
    }

    static void call(StringValue version, StringValue input, Map<String, String> tags, Trace trace) {
        atMost("a version", version.getValueBytes().size(), WorkflowLimits.MAX_NAME_BYTES);
        payload("an input", input);
        if (!tags.isEmpty()) {
            atMost("the set of tags", Started.newBuilder().putAllTags(tags).build().getSerializedSize(),
                    WorkflowLimits.MAX_TAGS_BYTES);
        }
        atMost("a trace context", trace.getSerializedSize(), WorkflowLimits.MAX_TAGS_BYTES);
    }

    static void atMost(String what, long bytes, long maxBytes) {
        if (bytes > maxBytes) {
            throw new WorkflowException(Reason.LIMIT, what + " has at most " + maxBytes + " bytes, not " + bytes);
        }
    }

    private static void text(String what, String text, int maxBytes) {
        if (text.isEmpty()) {
            throw new WorkflowException(Reason.INVALID, what + " must not be empty");
        }
        // Half a surrogate pair would be stored as a question mark, and so become another name.
        if (text.codePoints()
                .anyMatch(point -> Character.isISOControl(point) || Character.getType(point) == Character.SURROGATE)) {
            throw new WorkflowException(Reason.INVALID, what + " must not have control characters, unlike '"
                    + Events.shortened(text, MAX_QUOTED_CHARS).replaceAll("\\p{Cc}|\\p{Cs}", "?") + "'");
        }
        atMost(what, text.getBytes(StandardCharsets.UTF_8).length, maxBytes);
    }
}
