package io.lazuli.admin;

import io.vertx.core.json.JsonObject;

/** What a request is answered: always a JSON object. */
public record Answer(int status, JsonObject body) {

    public static Answer ok(JsonObject body) {
        return new Answer(200, body);
    }

    public static Answer ok() {
        return ok(new JsonObject());
    }

    public static Answer created(JsonObject body) {
        return new Answer(201, body);
    }

    /** Accepted: it is durable and will happen. */
    public static Answer accepted() {
        return new Answer(202, new JsonObject());
    }
}
