package io.lazuli.fabric.service.project;

import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.backup.FabricRows;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.projects.DeploymentAccounts;
import io.lazuli.spec.instance.Tenancy;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Reads the account of a deployment from its entity. */
record EntityAccounts(FabricService fabric) implements DeploymentAccounts {

    @Override
    public CompletionStage<Optional<String>> of(String deployment) {
        return fabric.tenure(deployment).thenApply(tenure -> account(tenure.tenancy()));
    }

    @Override
    public Optional<String> in(FrozenRows rows, String deployment) {
        return account(new FabricRows(rows.store()).deployment(deployment).tenancy());
    }

    private static Optional<String> account(Tenancy tenancy) {
        return Optional.of(tenancy.account()).filter(account -> !account.isEmpty());
    }
}
