package io.lazuli.host.identity;

import io.lazuli.role.CloudService;
import io.lazuli.spec.conf.IdentityVariables;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one run has from the cloud's issuer.
 *
 * @param endpoints those that the role is told of, because it has an identity or a sign-in
 * @param roleSecret present if its deployment has a sign-in or a password
 * @param pass for the process that is started for this run. A role host keeps that of its first run
 */
public record RunIdentity(Map<CloudService, String> endpoints, Optional<String> roleSecret, Optional<Pass> pass) {

    public static final RunIdentity NONE = new RunIdentity(Map.of(), Optional.empty(), Optional.empty());

    public RunIdentity {
        endpoints = Map.copyOf(endpoints);
    }

    /** The variables of one process. They are void once this is closed. */
    public record Admission(Map<String, String> variables, Optional<Pass> pass) implements AutoCloseable {

        @Override
        public void close() {
            pass.ifPresent(Pass::close);
        }

        /** Without the secrets. */
        @Override
        public String toString() {
            return "Admission" + variables.keySet();
        }
    }

    /** For a process that is about to start. Blocks. */
    public Admission admit() throws IOException {
        Map<String, String> variables = new HashMap<>(pass.isPresent() ? pass.get().open() : Map.of());
        endpoints.forEach((service, url) -> variables.put(IdentityVariables.of(service), url));
        return new Admission(variables, pass);
    }

    public List<String> secrets() {
        return Stream.concat(roleSecret.stream(), pass.map(Pass::secret).stream()).toList();
    }

    /** Without the secrets. */
    @Override
    public String toString() {
        return "RunIdentity" + endpoints;
    }
}
