package io.lazuli.image.pull;

import io.lazuli.api.image.PullApi;
import io.lazuli.api.secret.SecretApi;
import io.lazuli.kernel.Blocking;
import io.lazuli.packing.image.ImageException;
import io.lazuli.service.keys.SecretValues;
import java.util.Optional;

/**
 * Finds the credentials of one pull among the secrets of its project.
 *
 * @param named as the request has it; may be empty
 */
record RegistrySecrets(SecretValues values, String project, String named) {

    static String nameIn(String parameter) {
        return SecretApi.checkedName(parameter.replace(PullApi.FOR_SEVERAL_REGISTRIES, ""));
    }

    /** A mirror gets only the secret that bears its own address. Blocks. */
    Optional<RegistryCredentials> find(RegistryList.Location location) throws ImageException {
        Optional<RegistryCredentials> credentials =
                named.isEmpty() || location.mirrored().isPresent() ? Optional.empty() : fromNamed(location.address());
        String name = RegistryCredentials.conventionalName(location.address());
        Optional<String> value = credentials.isPresent() ? Optional.empty() : read(name);
        return value.isPresent() ? RegistryCredentials.parse(name, value.get(), location.address()) : credentials;
    }

    private Optional<RegistryCredentials> fromNamed(String address) throws ImageException {
        String name = nameIn(named);
        String value = read(name).orElseThrow(() -> new ImageException("project '" + project + "' has no secret '" + name
                + "'; store USER:PASSWORD with 'lazuli secret set " + name + "'"));
        if (!name.equals(named) && !RegistryCredentials.isDockerConfig(value)) {
            throw new ImageException("the images come from several registries, and the secret '" + name + "' does not say for "
                    + "which it is; store it as " + RegistryCredentials.conventionalName("HOST") + ", and name none");
        }
        return RegistryCredentials.parse(name, value, address);
    }

    private Optional<String> read(String name) {
        return Blocking.await(values.newest(project, name))
                .flatMap(version -> Blocking.await(values.value(project, name, version)));
    }
}
