package io.lazuli.fleet.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.lazuli.kernel.config.AgreedSetting;
import io.lazuli.kernel.files.SettingsFile;
import io.lazuli.kernel.files.SharedSetting;
import java.util.HashMap;
import java.util.Map;

/** Decides which settings of a node's own file become the cloud's when the node admits a machine. Pure. */
final class Adoption {

    private Adoption() {}

    /**
     * A cloud that was configured by hand gives all its shared settings at the first time. Later, a value in a node's own file
     * may be an exception for that node, so only those are taken in which nodes must agree.
     *
     * @param running the configuration of the node
     * @param started the cloud's settings within it, which may have been unset since
     */
    static SettingsFile of(SettingsFile kept, Config running, SettingsFile started) {
        String name = AgreedSetting.CLOUD_NAME.key();
        boolean first = !kept.settings().containsKey(name);
        Map<String, ConfigValue> next = new HashMap<>(kept.settings());
        for (SharedSetting setting : SharedSetting.ALL) {
            String key = setting.key();
            ConfigValue value = running.getValue(key);
            boolean isDefault = value.origin().resource() != null && !(value instanceof ConfigObject map && !map.isEmpty());
            if (setting.whyFixed().isPresent() && (!isDefault || key.equals(name))) {
                next.put(key, value);
            } else if (!isDefault && !started.settings().containsKey(key) && (first || setting.mustAgree())) {
                next.putIfAbsent(key, value);
            }
        }
        return kept.followedBy(next);
    }
}
