package io.lazuli.host.identity;

import io.lazuli.spec.conf.IdentityVariables;
import io.lazuli.spec.instance.InstanceSpec;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/** Lets one process get the tokens of its deployment, from when it is opened until it is closed. */
public final class Pass {

    private static final int SECRET_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final TokenEndpoint endpoint;
    private final InstanceSpec instance;
    private final String secret;

    public Pass(TokenEndpoint endpoint, InstanceSpec instance) {
        this.endpoint = endpoint;
        this.instance = instance;
        byte[] bytes = new byte[SECRET_BYTES];
        RANDOM.nextBytes(bytes);
        this.secret = HexFormat.of().formatHex(bytes);
    }

    String secret() {
        return secret;
    }

    /** Returns the variables by which the process finds the endpoint. Blocks. */
    Map<String, String> open() throws IOException {
        String url = endpoint.admit(secret, instance);
        Map<String, String> variables = new HashMap<>();
        if (instance.options().identity().managed()) {
            variables.putAll(Map.of(IdentityVariables.ENDPOINT, url, IdentityVariables.HEADER, secret));
        }
        if (instance.options().web().storedSessions()) {
            variables.putAll(Map.of(IdentityVariables.SESSIONS_ENDPOINT, url, IdentityVariables.SESSIONS_HEADER, secret));
        }
        return variables;
    }

    void close() {
        endpoint.revoke(secret);
    }
}
