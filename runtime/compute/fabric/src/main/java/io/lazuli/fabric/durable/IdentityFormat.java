package io.lazuli.fabric.durable;

import static io.lazuli.fabric.durable.DurableFormat.field;
import static io.lazuli.fabric.durable.DurableFormat.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.spec.role.IdentityOptions;
import io.lazuli.spec.role.SignInRule;
import java.util.List;
import java.util.stream.StreamSupport;

/** The stored form of {@link IdentityOptions}, within a role's options. A role that uses none of them stores nothing. */
final class IdentityFormat {

    private IdentityFormat() {}

    static void writeOptions(ObjectNode options, IdentityOptions identity) {
        if (!identity.equals(IdentityOptions.NONE)) {
            SignInRule rule = identity.signIn();
            ObjectNode json = options.putObject("identity").put("managed", identity.managed()).put("signIn", rule.mode().name());
            rule.groups().forEach(json.putArray("groups")::add);
            rule.exempt().forEach(json.putArray("exempt")::add);
            rule.origins().forEach(origin -> json.withArrayProperty("origins").add(origin));
        }
    }

    static IdentityOptions options(JsonNode options) {
        JsonNode json = options.get("identity");
        return json == null ? IdentityOptions.NONE : new IdentityOptions(field(json, "managed").asBoolean(),
                new SignInRule(SignInRule.Mode.valueOf(text(json, "signIn")), texts(json, "groups"), texts(json, "exempt"), 0,
                        json.has("origins") ? texts(json, "origins") : List.of()));
    }

    private static List<String> texts(JsonNode json, String name) {
        return StreamSupport.stream(field(json, name).spliterator(), false).map(JsonNode::asText).toList();
    }
}
