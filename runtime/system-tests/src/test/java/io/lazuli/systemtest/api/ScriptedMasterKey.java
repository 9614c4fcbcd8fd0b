package io.lazuli.systemtest.api;

import io.lazuli.api.keys.MasterKeyApi.KeyHolder;
import io.lazuli.api.keys.MasterKeyApi.MasterKeyState;
import io.lazuli.service.keys.KeyringException;
import io.lazuli.systemtest.api.Script.Reply;
import io.lazuli.vault.keys.MasterKeyRoutes;
import java.util.List;
import java.util.Map;

/** A master key that one of two nodes has. A change that names no key and gives up none fails. */
final class ScriptedMasterKey {

    private static final MasterKeyState STATE = new MasterKeyState("0123456789ab", 9, List.of(),
            List.of(new KeyHolder("node-1", true, "0123456789ab"), new KeyHolder("node-2", false, null)));

    private ScriptedMasterKey() {}

    static MasterKeyRoutes routes(Script script) {
        return new MasterKeyRoutes(script.fake(MasterKeyRoutes.Operations.class,
                Map.of("state", STATE, "change", (Reply) given -> {
            if (given[0].equals("") && given[1].equals(false)) {
                throw new KeyringException(KeyringException.Reason.MISSING, "because");
            }
            return STATE;
        })));
    }
}
