package io.lazuli.systemtest.api;

import io.lazuli.api.secret.SecretApi;
import io.lazuli.vault.secrets.SecretOperations;
import io.lazuli.vault.secrets.SecretRoutes;
import java.util.List;
import java.util.Map;

/** A project with one secret, which two deployments use. */
final class ScriptedSecrets {

    private ScriptedSecrets() {}

    static SecretRoutes routes(Script script) {
        SecretApi.Secret db = new SecretApi.Secret("db",
                List.of(new SecretApi.SecretVersion(1, 100), new SecretApi.SecretVersion(2, 200)),
                List.of(new SecretApi.Use("mail", 1), new SecretApi.Use("shop", 2)));
        List<SecretApi.Roll> rolls = List.of(
                new SecretApi.Roll("mail", "waiting", 0, "its update has not ended"),
                new SecretApi.Roll("shop", "updating", 7, ""));
        return new SecretRoutes(script.fake(SecretOperations.class, Map.<String, Object>of(
                "list", (Script.Reply) given -> new SecretApi.Secrets((String) given[0], List.of(db)),
                "set", (Script.Reply) given ->
                        new SecretApi.Stored((String) given[0], (String) given[1], 3, true, true, rolls, null),
                "create", List.of("db"),
                "reveal", (Script.Reply) given -> new SecretApi.Revealed((String) given[1], 2, "hunter2"))), Runnable::run);
    }
}
