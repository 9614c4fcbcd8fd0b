package io.lazuli.cli.context;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.cli.admin.AdminUrl;
import io.lazuli.cli.context.Contexts.Context;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The file of a user's contexts. It holds tokens, so only its owner can read it, from its first byte on. */
public record ContextFile(Path path) {

    /** {@code lazuli/contexts.json} in the user's directory for configuration. */
    public static ContextFile of(Map<String, String> environment) {
        String configured = environment.getOrDefault("XDG_CONFIG_HOME", "");
        Path directory = configured.isBlank()
                ? Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")), ".config") : Path.of(configured);
        return new ContextFile(directory.resolve("lazuli").resolve("contexts.json").toAbsolutePath());
    }

    public Contexts read() {
        if (!Files.exists(path)) {
            return Contexts.NONE;
        }
        try {
            JsonNode json = new ObjectMapper().readTree(TextEncoding.decode(Files.readAllBytes(path)));
            Map<String, Context> byName = new TreeMap<>();
            json.path("contexts").properties().forEach(entry -> byName.put(entry.getKey(), context(entry)));
            return new Contexts(json.path("current").asText(Contexts.LOCAL), byName);
        } catch (JsonProcessingException e) {
            // The parser's message quotes the text, which may be a token.
            String line = e.getLocation() == null ? "" : " in line " + e.getLocation().getLineNr();
            throw new CliException(path + " is not valid JSON" + line + "; correct or delete it");
        } catch (IOException e) {
            throw new CliException("cannot read " + path + ": " + e);
        }
    }

    private Context context(Map.Entry<String, JsonNode> entry) {
        List<String> endpoints = new ArrayList<>();
        entry.getValue().path("endpoints").forEach(endpoint -> endpoints.add(AdminUrl.parse(endpoint.asText())));
        if (endpoints.isEmpty()) {
            throw new CliException("the context '" + entry.getKey() + "' in " + path + " has no list of 'endpoints'");
        }
        return new Context(endpoints, Optional.ofNullable(entry.getValue().path("token").textValue()),
                Optional.ofNullable(entry.getValue().path("ca").textValue()).map(Path::of),
                Optional.ofNullable(entry.getValue().path("project").textValue()).map(Contexts::checkedProject));
    }

    /** Changes of several processes wait for each other. A context that goes, or gets other credentials, loses its sign-in. */
    public void change(UnaryOperator<Contexts> change) {
        PrivateFile file = new PrivateFile(path);
        file.locked(() -> {
            Contexts before = read();
            Contexts after = change.apply(before);
            file.replace(json(after).toPrettyString() + "\n");
            before.byName().forEach((name, context) -> {
                Context now = after.byName().get(name);
                if (now == null || !now.endpoints().equals(context.endpoints()) || !now.token().equals(context.token())) {
                    LoginFile.ofEndpoints(this, name, context.endpoints()).file().delete();
                }
            });
            return after;
        });
    }

    private static ObjectNode json(Contexts contexts) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("current", contexts.current());
        ObjectNode all = json.putObject("contexts");
        new TreeMap<>(contexts.byName()).forEach((name, context) -> {
            ObjectNode one = all.putObject(name);
            context.endpoints().forEach(one.putArray("endpoints")::add);
            context.token().ifPresent(token -> one.put("token", token));
            context.ca().ifPresent(file -> one.put("ca", file.toString()));
            context.project().ifPresent(project -> one.put("project", project));
        });
        return json;
    }
}
