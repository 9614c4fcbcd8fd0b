package io.lazuli.api.fabric;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;

/** The reply of {@link UpdateApi#DEPLOY}: a {@link Deployment} for a {@link UpdateApi.Deploy#isPlain plain} request. */
public sealed interface Deployed permits Accepted, Deployment {

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Deployed read(JsonNode reply) {
        return reply.has("effect") ? ApiJson.read(reply, Accepted.class) : ApiJson.read(reply, Deployment.class);
    }
}
