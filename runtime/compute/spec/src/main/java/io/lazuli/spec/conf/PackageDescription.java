package io.lazuli.spec.conf;

import java.util.Map;
import java.util.Optional;

/**
 * The few parts of a package from which its manifest follows.
 *
 * @param defaultClass of roles that name no code
 * @param executable whether such roles run the package itself
 * @param war whether such web roles run it in the servlet container
 */
public record PackageDescription(String serviceConf, Optional<String> defaultClass, boolean executable, boolean war) {

    public PackageDescription(String serviceConf, Optional<String> defaultClass, boolean executable) {
        this(serviceConf, defaultClass, executable, false);
    }

    public PackageManifest manifest() throws InvalidPackageException {
        return manifest(Map.of());
    }

    /** @param keys set by hand, by role and then by {@linkplain RoleKeys key} */
    public PackageManifest manifest(Map<String, Map<String, String>> keys) throws InvalidPackageException {
        return ServiceConf.parse(serviceConf, new ServiceConf.DefaultCode(defaultClass, executable, war), keys);
    }
}
