package io.lazuli.fabric.service;

import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import io.lazuli.service.identity.DeploymentSites;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.web.WebUrls;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Lists the addresses of public web roles, as the controller knows them. */
record FabricSites(FabricService fabric, WebUrls urls) implements DeploymentSites {

    @Override
    public CompletionStage<List<Site>> all() {
        return fabric.deployments().thenApply(all -> all.stream().filter(info -> !info.removing()).flatMap(this::of).toList());
    }

    private Stream<Site> of(DeploymentInfo info) {
        return info.roles().stream().filter(role -> role.kind() == RoleKind.WEB && !role.exposure().options().isPrivate())
                .sorted(Comparator.comparing(role -> !role.name().equals(RoleSpec.MAIN_ROLE)))
                .flatMap(role -> role.webRole(info.name()).andEndpoints()).flatMap(role -> urls.of(role).stream())
                .map(url -> new Site(info.name(), info.project(), url));
    }
}
