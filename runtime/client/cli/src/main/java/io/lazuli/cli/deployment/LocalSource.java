package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.fabric.PackageApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.deployment.ImageApplication.DefaultName;
import io.lazuli.cli.terminal.Console;
import io.lazuli.packing.Packer;
import java.util.Optional;

/** A jar, a WAR, a sample, a folder or an archive of one, which is deployed as it is. */
record LocalSource(SourceRequest request, LocalPackage local) implements DeploySource.Packable {

    @Override
    public String preview() {
        return LocalPackage.packing(request.label(), () -> Packer.serviceConf(local.file()))
                .orElse("# The package has no service.conf, so the cloud gives it the role of its kind.");
    }

    @Override
    public Optional<String> store(AdminClient admin, Overrides given, Console told) {
        return PackageSender.send(admin, request.console(), local);
    }

    @Override
    public DefaultName target(AdminClient admin, String digest) {
        return request.givenName().orElseGet(() -> {
            String declared = patiently(() -> admin.call(PackageApi.NAME, new PackageApi.OfPackage(digest))).name();
            return declared.isEmpty() ? LocalPackage.defaultName(local.source()) : new DefaultName(declared, false);
        });
    }
}
