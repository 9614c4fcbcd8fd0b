package io.lazuli.packing.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.testsupport.TestSeed;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

class GeneratorTest extends ComposeFolderFixture {

    private final Map<String, String> values = new HashMap<>();

    private void generate(String environment) throws Exception {
        Random random = new Random(TestSeed.get());
        read("services: {a: {image: x, " + environment + "}}", OPTIONS, DeployTarget.UNKNOWN).generatedVariables().forEach(one ->
                values.put(one.key(), one.generator().generate(random, Instant.ofEpochSecond(1_000), values::get)));
    }

    private void assertForms(String prefix, Map<String, String> forms) {
        forms.forEach((name, form) -> assertTrue(values.get(prefix + name).matches(form), name + "=" + values));
    }

    private JsonNode verifiedClaims(String token, String key) throws Exception {
        String[] parts = values.get(token).split("\\.");
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(values.get(key).getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        assertEquals(Base64.getUrlEncoder().withoutPadding()
                .encodeToString(mac.doFinal((parts[0] + "." + parts[1]).getBytes(StandardCharsets.UTF_8))), parts[2]);
        return new ObjectMapper().readTree(Base64.getUrlDecoder().decode(parts[1]));
    }

    @Test
    void eachKindOfCoolifyHasItsForm() throws Exception {
        Map<String, String> forms = Map.of("PASSWORD_A", "\\p{Alnum}{32}", "PASSWORD_64_A", "\\p{Alnum}{64}",
                "PASSWORDWITHSYMBOLS_A", "(?=.*[a-z])(?=.*[A-Z])(?=.*\\d)(?=.*!).{32}", "USER_A", "\\p{Alpha}\\p{Alnum}{15}",
                "LOWERCASEUSER_A", "[a-z][a-z0-9]{15}", "BASE64_128_A", "\\p{Alnum}{128}", "REALBASE64_A", "[\\p{Alnum}+/]{43}=",
                "HEX_64_A", "[0-9a-f]{64}", "SUPABASEANON_KEY", ".+");
        generate("environment: [A=$SERVICE_" + String.join(" $SERVICE_", forms.keySet()) + "]");
        assertForms("SERVICE_", forms);
        assertEquals("anon", verifiedClaims("SERVICE_SUPABASEANON_KEY", "SERVICE_PASSWORD_JWT").get("role").asText());
    }

    @Test
    void eachGeneratorOfDokployHasItsForm() throws Exception {
        write("template.toml", """
                [variables]
                key = "${password}"
                claims = '{"role": "anon", "exp": ${timestamps:2030-01-01T00:00:00Z}}'
                [config.env]
                TOKEN = "${jwt:key:claims}"
                BYTES = "${base64:3} ${hash} ${jwt:4}"
                ID = "${uuid}"
                LOGIN = "${email} ${username}"
                SINCE = "${timestamp}"
                """);
        generate("env_file: .env");
        assertForms("TEMPLATE_", Map.of("key", "[a-z0-9]{16}", "BYTES", ".{4}", "BYTES_2", "[0-9a-f]{8}",
                "BYTES_3", "[0-9a-f]{8}",
                "ID", "\\p{XDigit}{8}-\\p{XDigit}{4}-4\\p{XDigit}{3}-[89ab]\\p{XDigit}{3}-\\p{XDigit}{12}",
                "LOGIN", "[a-z]+@example.com", "LOGIN_2", "[a-z]{12}", "SINCE", "1000000"));
        assertEquals(1_893_456_000, verifiedClaims("TEMPLATE_TOKEN", "TEMPLATE_key").get("exp").asLong());
    }
}
