package io.lazuli.service;

import com.typesafe.config.Config;
import io.lazuli.kernel.files.AdminToken;
import io.lazuli.kernel.files.CloudFiles;
import io.lazuli.kernel.files.SettingsFile;
import java.util.Optional;

/** Where the configuration of this node comes from. Methods that take settings read the node's own file anew, and block. */
public interface NodeConfiguration {

    CloudFiles files();

    /** The same for all lives of the node. */
    AdminToken adminToken();

    /** The cloud's settings as this node runs with them. */
    SettingsFile started();

    /** Why the node could not start with these settings, if it has tried. */
    Optional<String> failureWith(SettingsFile settings);

    /** The whole configuration of a start with these settings. */
    Config with(SettingsFile settings);

    /** The same if the settings went before the node's own file. */
    Config overruledBy(SettingsFile settings);

    /** Runs the parsers of a start that read shared settings. It throws what they throw. */
    void check(Config config);
}
