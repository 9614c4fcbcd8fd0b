package io.lazuli.fleet.upgrade;

import io.lazuli.api.fleet.UpgradeApi;
import java.io.InputStream;

/** What the {@link UpgradeRoutes} do. The methods block, and refuse by an {@link ApiException}. */
public interface UpgradeOperations {

    UpgradeApi.UpgradeStatus status();

    void upload(UpgradeApi.UploadArchive request, InputStream content);

    UpgradeApi.UpgradeStatus begin(UpgradeApi.BeginUpgrade request);

    UpgradeApi.UpgradeStatus finish(UpgradeApi.FinishUpgrade request);

    UpgradeApi.UpgradeStatus rollBack(UpgradeApi.RollBackUpgrade request);

    UpgradeApi.UpgradeStatus restart(UpgradeApi.RestartNodes request);
}
