package io.lazuli.kernel.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RedactorTest {

    private final Redactor redactor = new Redactor(ConfigFactory.parseString("""
            lazuli {
              accounts = [{ name = shop, key1 = "S3CRET+of/the+shop" }]
              admin.token = S3CRET
              tracing { endpoint = "https://me:S3CRET@collector", headers { X-Team = S3CRET-header } }
              http.max-connections = 10000000
            }
            mine = S3CRET
            """), Map.of(
                    "DB_PASSWORD", "S3CRET-variable", "OTHER", "S3CRET", "PWD", "/home/somebody", "LAZULI_ADMIN_TOKEN", "S3CRET",
                    "LAZULI_NODE_OPTS", "-Xmx1g -Dlazuli.accounts.0.key1=S3CRET -Xss1m"), List.of());

    @Test
    void settingsAndEnvironmentKeepAllButTheirSecrets() {
        String shown = redactor.settings() + redactor.environment();
        assertFalse(shown.contains("S3CRET"), shown);
        assertTrue(shown.contains("lazuli.http.max-connections = 10000000\n") && shown.contains("OTHER=[hidden]\n"), shown);
    }

    @Test
    void anAccountKeyAndAPasswordInJsonAreSecretUnderAnyName() {
        assertTrue(Secrets.isSecret("storage", Base64.getEncoder().encodeToString(new byte[64])));
        assertTrue(Secrets.isSecret("database", "{\"host\": \"db\", \"password\": \"S3CRET\"}"));
        assertFalse(Secrets.isSecret("database", "{\"host\": \"db\"}"));
    }

    @Test
    void knownSecretsAndWhatLooksLikeOneLeaveALog() {
        for (String line : List.of(
                "key S3CRET+of/the+shop", "GET /?x=S3CRET%2Bof%2Fthe%2Bshop", "S3CRET-variable", "sent S3CRET-header",
                "GET /c/b?sv=2020&sig=S3CRET%3D&sp=r", "source=http%3A%2F%2Fa%3Fsig%3DS3CRET", "Authorization: Bearer S3CRET",
                "SharedKey shop:S3CRET=", "AccountName=a;AccountKey=S3CRET==;", "{\"password\": \"S3CRET\"}", "amqp://u:S3CRET@h",
                "-----BEGIN EC PRIVATE KEY-----\nS3CRET\n-----END EC PRIVATE KEY-----",
                "made S3CRET" + Base64.getEncoder().encodeToString(new byte[64]).substring(6))) {
            assertFalse(redactor.scrub(line).contains("S3CRET"), line);
        }
        String harmless = "10000000 requests of shop in /home/somebody at http://host:10000/shop?comp=list, pekko://cloud@host";
        assertEquals(harmless, redactor.scrub(harmless));
    }

    @Test
    void onlyTheSecretOptionsOfAJvmAreHidden() {
        assertEquals("-Xmx1g -Dmy.password=[hidden] -Dhome=/a\n-Dtoken=[hidden]\n-ea",
                redactor.options("-Xmx1g -Dmy.password=two words -Dhome=/a\n-Dtoken=x\n-ea"));
    }
}
