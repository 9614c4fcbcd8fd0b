package io.lazuli.packing.compose;

import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the translation of a compose file asks about its deployment. The defaults hold if no cloud is asked. Methods block. */
public interface DeployTarget {

    DeployTarget UNKNOWN = new DeployTarget() {};

    /** It is empty if the file or its folder names the deployment. */
    default Optional<String> name() {
        return Optional.empty();
    }

    /** Whether the cloud knows the keys {@code restart} and {@code tmpfs}. */
    default boolean knowsComposeKeys() {
        return true;
    }

    /** The roles that the deployment has now. */
    default Set<String> roles() {
        return Set.of();
    }

    /** Whether one of these roles has such a setting. */
    default boolean hasSetting(String key) {
        return false;
    }

    /** The ports that are public now. */
    default List<WebPort> webPorts() {
        return List.of();
    }

    /** A volume that is kept without a role counts too. */
    default boolean hasVolume(String volume) {
        return false;
    }

    /** Whether that volume has a snapshot. Until then its first start may have failed. */
    default boolean hasStoredVolume(String volume) {
        return hasVolume(volume);
    }

    /** The host that a person has given to this web role or endpoint. */
    default Optional<String> hostOf(String listener) {
        return Optional.empty();
    }

    /** Where clients reach a web role or endpoint: at this host, or else at its default name. */
    default URI url(String deployment, String listener, Optional<String> host) {
        String label = listener.equals(PublicAddresses.MAIN_ROLE) ? deployment : listener + "-" + deployment;
        return URI.create("http://" + host.orElse(label + ".localhost") + "/");
    }

    /** The ports that this image declares. */
    default List<Integer> exposedPorts(String image) {
        return List.of();
    }

    /** Whether a secret holds one of these variables already. */
    default boolean hasSecretOf(Collection<GeneratedVariable> variables) {
        return false;
    }

    /** The keys of the generated variables that the deployment runs with no value. */
    default Set<String> emptyVariables() {
        return Set.of();
    }
}
