package io.lazuli.cli.settings;

import io.lazuli.api.fleet.SettingsApi;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.CloudProbe;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.SharedSetting;

/** Names nodes whose own file overrides a setting of the cloud. A node that needs a restart warns by itself. */
final class SettingsRules extends ServiceCheck<SettingsSurvey> {

    SettingsRules() {
        super(Check.CONFIGURATION, FormatLevel.FLEET);
    }

    @Override
    public SettingsSurvey gather(CloudProbe cloud) {
        return SettingsSurvey.ask(cloud.admin(), cloud.admin().call(SettingsApi.LIST));
    }

    @Override
    public void judge(SettingsSurvey survey, Diagnosis diagnosis) {
        survey.overridden().forEach((node, keys) -> {
            boolean mustAgree = keys.stream().flatMap(key -> SharedSetting.named(key).stream())
                    .anyMatch(setting -> setting.mustAgree() && setting.whyFixed().isEmpty());
            diagnosis.add(mustAgree ? Finding.Severity.WARNING : Finding.Severity.NOTE, check(), node,
                    "the own file of " + node + " overrides " + String.join(", ", keys),
                    "the cloud's value does not count there", "unless that is meant, remove it there, and restart the node");
        });
    }
}
