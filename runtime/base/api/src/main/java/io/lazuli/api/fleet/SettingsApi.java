package io.lazuli.api.fleet;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import java.util.List;
import java.util.Map;

/** The settings that a cloud keeps for all its nodes. No reply has the value of a secret one. */
public final class SettingsApi {

    public static final Endpoint<Empty, CloudSettings> LIST = Endpoint.get(
            "/settings", Permission.OPERATE, Empty.class, CloudSettings.class, "Lists the settings that the cloud can keep");

    public static final Endpoint<ChangeSettings, CloudSettings> CHANGE = Endpoint.put(
            "/settings", Permission.OWN, ChangeSettings.class, CloudSettings.class,
            "Sets and unsets settings of all nodes; they count from each node's next start");

    /** Of the diagnosis API. The node first fetches the newest settings, and answers with a {@link NodeSettingsState}. */
    public static final String TOPIC = "cloud-settings";

    private SettingsApi() {}

    public record CloudSettings(long revision, List<CloudSetting> settings) {}

    /**
     * @param value absent if the cloud keeps none
     * @param whyFixed absent if it can be changed
     */
    public record CloudSetting(String key, @Omittable String value, @Omittable String whyFixed) {}

    /** Keys may lack the prefix {@code lazuli.}. Values are written as on the command line. All is changed, or nothing. */
    public record SettingsChange(Map<String, String> set, List<String> unset) {

        public SettingsChange {
            set = set == null ? Map.of() : set;
            unset = unset == null ? List.of() : unset;
        }
    }

    public record ChangeSettings(@InBody SettingsChange change) {}

    /**
     * @param revision of the node's file
     * @param pending the keys whose values a restart would change
     * @param overridden the keys for which the node's own file has another value
     * @param problem why the node cannot take the settings; empty if it can
     */
    public record NodeSettingsState(long revision, List<String> pending, List<String> overridden, String problem) {}
}
