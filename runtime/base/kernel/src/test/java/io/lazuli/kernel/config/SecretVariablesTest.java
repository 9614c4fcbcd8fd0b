package io.lazuli.kernel.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SecretVariablesTest {

    @Test
    void everyWayFromAVariableIntoASecretIsFoundAndNoOtherVariable() {
        String text = """
                own = ${INDIRECT}
                lazuli {
                  accounts = [{ name = ${ACCOUNT}, key1 = ${IN_LIST} }]
                  backup { passphrase = ${own}, account-key = ${?UNSET}, key-file = ${HOME}"/key" }
                  backup.destination = "https://"${USER}":"${SHORT}"@example.com/backups"
                  tracing.headers.X-Tenant = "Team "${HEADER}
                  admin.token = "given-as-an-option"
                  node.host = ${HOST}
                }
                """;
        Map<String, String> environment = new TreeMap<>(Map.of("INDIRECT", "tea", "ACCOUNT", "shop", "IN_LIST", "abc",
                "HOME", "/home/a", "USER", "a", "SHORT", "1", "HEADER", "blue", "HOST", "10.0.0.1",
                "JAVA_TOOL_OPTIONS", "-Dlazuli.admin.token=given-as-an-option"));
        environment.putAll(Map.of("SHLVL", "1", "ROLES_OWN_PASSWORD", "not the node's"));

        assertEquals(Set.of("HEADER", "INDIRECT", "IN_LIST", "JAVA_TOOL_OPTIONS", "SHORT"),
                SecretVariables.of(ConfigFactory.parseString(text), environment));
    }
}
