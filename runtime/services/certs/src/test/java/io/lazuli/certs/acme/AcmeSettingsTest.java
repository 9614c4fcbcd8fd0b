package io.lazuli.certs.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.config.Redactor;
import io.lazuli.kernel.config.SecretVariables;
import io.lazuli.kernel.files.SharedSetting;
import io.lazuli.testsupport.Pebble;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AcmeSettingsTest {

    static Config config(String settings) {
        return ConfigFactory.parseString(
                "lazuli.tls { gateway = required, acme { directory = \"https://localhost/\", " + settings + " } }")
                .withFallback(ConfigFactory.defaultReference());
    }

    @Test
    void theCloudsSettingsCanNameNeitherTheHookNorTheExternalAccount() {
        assertEquals(List.of("lazuli.tls.acme.ca-pem", "lazuli.tls.acme.contact", "lazuli.tls.acme.directory",
                        "lazuli.tls.acme.storage-accounts"),
                SharedSetting.ALL.stream().map(SharedSetting::key).filter(key -> key.startsWith("lazuli.tls.acme")).toList());
    }

    @Test
    void secretsAreNeitherShownNorGivenToRoles() {
        Config config = config(Pebble.EXTERNAL_ACCOUNT + ", dns-hook = /hook, dns-hook-secrets.API = of-the-provider");
        String shown = new Redactor(config, Map.of(), List.of()).settings() + AcmeSettings.of(config);
        assertFalse(shown.contains(Pebble.HMAC_KEY) || shown.contains("of-the-provider"), shown);
        assertEquals(Set.of("A", "B"), SecretVariables.of(
                config("eab-hmac-key = ${A}, dns-hook-secrets.API = ${B}"), Map.of("A", "1", "B", "2", "C", "3")));
    }

    @Test
    void aKeyMayHaveEitherFormOfBase64() {
        assertEquals(AcmeSettings.of(config("eab-key-id = a, eab-hmac-key = \"ab+/aQ==\"")).orElseThrow().externalAccount(),
                AcmeSettings.of(config("eab-key-id = a, eab-hmac-key = ab-_aQ")).orElseThrow().externalAccount());
    }

    @Test
    void aWrongSettingIsNamedWithoutItsValue() {
        for (String wrong : List.of("eab-hmac-key = hush", "eab-key-id = hush", "eab-hmac-key = \"hush!\", eab-key-id = a",
                "eab-hmac-key = [hush], eab-key-id = a", "dns-hook-secrets = hush, dns-hook = /hook",
                "dns-hook-secrets { \"A=hush\" = b }, dns-hook = /hook", "dns-hook-secrets { A = [hush] }, dns-hook = /hook",
                "ca-pem = hush", "ca-pem = hush, directory = \"\"", "ca-pem = \"-----BEGIN PRIVATE KEY----- hush\"",
                "storage-accounts = [hush.example]", "storage-accounts = hush")) {
            String message = assertThrows(SettingsException.class, () -> new NodeAcme().check(config(wrong))).getMessage();
            assertTrue(message.contains(wrong.substring(0, wrong.indexOf(' '))) && !message.contains("hush"), message);
        }
    }
}
