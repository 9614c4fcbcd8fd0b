package io.lazuli.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.access.IsolationApi;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.api.storage.QueueApi;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.TestSeed;
import java.io.UncheckedIOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class QuickJsonTest {

    private static final List<String> ODD_VALUES =
            List.of("null", "\"7\"", "7", "7.5", "9876543210", "true", "[]", "[null]", "{}");

    private final Random random = new Random(TestSeed.get());

    @Test
    @Tag(Area.COMMANDS)
    void everyRecordOfTheApiReadsAsByTheMapper() throws Exception {
        Path classes = Path.of("target/classes");
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".class")).sorted().toList()) {
                String name = classes.relativize(file).toString().replace(".class", "").replace('/', '.');
                Class<?> type = Class.forName(name, false, getClass().getClassLoader());
                for (int oddPercent = 0; type.isRecord() && isForJson(type) && oddPercent <= 100; oddPercent += 10) {
                    JsonNode json = QuickJson.tree(objectOf(type, oddPercent, 0));
                    QuickJson.readPlain(json, type)
                            .ifPresent(read -> assertEquals(ApiJson.read(json, type), read, json::toString));
                }
            }
        }
    }

    @Test
    void theUsualRepliesNeedNoMapper() {
        for (Endpoint<?, ?> endpoint : List.of(StatusApi.STATUS, DeploymentApi.LIST, DeploymentApi.INSTANCES, QueueApi.LIST,
                TroubleApi.LIST, IsolationApi.GAPS)) {
            assertTrue(QuickJson.readPlain(ApiJson.tree(objectOf(endpoint.reply(), 0, 0)), endpoint.reply()).isPresent(),
                    endpoint.path());
        }
    }

    @Test
    void treesAndTheirErrorsAreThoseOfTheMapper() {
        for (String json : List.of(ODD_VALUES.toString(), "{\"a\": 1, \"\": {\"é\": -0.0}, \"a\": 1e400}",
                "[12345678901234567890123]", "/* note */ {}", "null")) {
            assertEquals(ApiJson.tree(json), QuickJson.tree(json));
        }
        for (String wrong : List.of("", "{} {}", "[1", "{\"a\":", "{\"a\": 1", "<html>", "[".repeat(100_000))) {
            assertThrows(UncheckedIOException.class, () -> QuickJson.tree(wrong));
        }
    }

    /** The mapper refuses these types even where they are missing. */
    private static boolean isForJson(Class<?> type) {
        return Stream.of(type.getRecordComponents()).noneMatch(part -> part.getType().getName().startsWith("java.util.Optional"));
    }

    /** So many of the fields are missing, null or of any type. */
    private String objectOf(Class<?> type, int oddPercent, int depth) {
        StringJoiner object = new StringJoiner(",", "{", "}").add("\"ofNewerNode\": [1]");
        for (RecordComponent part : type.getRecordComponents()) {
            String name = "\"" + part.getName() + "\":";
            if (random.nextInt(100) >= oddPercent) {
                object.add(name + valueOf(part.getGenericType(), oddPercent, depth + 1));
            } else if (random.nextBoolean()) {
                object.add(name + (random.nextInt(4) > 0 ? "null" : ODD_VALUES.get(random.nextInt(ODD_VALUES.size()))));
            }
        }
        return object.toString();
    }

    private String valueOf(Type type, int oddPercent, int depth) {
        if (type instanceof ParameterizedType generic) {
            String item = valueOf(List.of(generic.getActualTypeArguments()).getLast(), oddPercent, depth);
            return generic.getRawType() == Map.class ? "{\"1\":" + item + "}" : "[" + item + "]";
        }
        if (type instanceof Class<?> plain && plain.isRecord()) {
            return depth > 6 ? "{}" : objectOf(plain, oddPercent, depth);
        }
        String number = Integer.toString(random.nextInt(1_000));
        return type == String.class ? "\"" + number + "\"" : type == boolean.class || type == Boolean.class ? "true" : number;
    }
}
