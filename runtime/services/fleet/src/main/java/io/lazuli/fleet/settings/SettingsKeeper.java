package io.lazuli.fleet.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lazuli.api.ApiException;
import io.lazuli.api.fleet.SettingsApi.CloudSettings;
import io.lazuli.api.fleet.SettingsApi.SettingsChange;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.config.Redactor;
import io.lazuli.kernel.files.SettingsFile;
import io.lazuli.kernel.files.SharedSetting;
import io.lazuli.service.NodeConfiguration;
import io.lazuli.service.NodeStartException;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Reads and changes the cloud's settings by way of this node. It blocks. */
record SettingsKeeper(StoredSettings stored, NodeConfiguration configuration, Config running, FormatLevel level)
        implements SettingsRoutes.Operations {

    @Override
    public CloudSettings list() {
        return SettingsEdit.shown(stored.present().orElseGet(this::copy));
    }

    @Override
    public CloudSettings change(SettingsChange change) {
        return SettingsEdit.shown(update(kept -> checked(change, kept)));
    }

    String fileForNewNode() {
        return update(kept -> Adoption.of(kept, running, configuration.started())).text();
    }

    private SettingsFile update(UnaryOperator<SettingsFile> change) {
        if (!level.hasReached(FormatLevel.FLEET)) {
            throw ApiException.nodesTooOld("the cloud's settings", FormatLevel.FLEET);
        }
        return stored.change(copy(), change);
    }

    private void requireLevel(SettingsFile next, SettingsFile kept) {
        for (SharedSetting setting : SharedSetting.ALL) {
            boolean added = next.settings().containsKey(setting.key()) && !kept.settings().containsKey(setting.key());
            if (added && !level.hasReached(setting.formatLevel())) {
                throw ApiException.nodesTooOld("settings such as " + setting.key(), setting.formatLevel());
            }
        }
    }

    private SettingsFile copy() {
        return configuration.files().settingsFile().flatMap(SettingsFile::readIfSound).orElseGet(configuration::started);
    }

    /** This node's own file must not hide a wrong value, because other nodes would get that. */
    private SettingsFile checked(SettingsChange change, SettingsFile kept) {
        SettingsFile next = kept;
        try {
            next = SettingsEdit.apply(change, kept, configuration.with(kept));
            requireLevel(next, kept);
            configuration.check(configuration.overruledBy(next));
            return next;
        } catch (SettingsException | ConfigException | NodeStartException e) {
            throw ApiException.invalid("nothing was changed, because a node would not start: "
                    + new Redactor(next.toConfig(), Map.of(), List.of()).scrub(e.getMessage()));
        }
    }
}
