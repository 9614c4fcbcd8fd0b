package io.lazuli.builder.toolchain;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.packing.ServiceConfText;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import java.util.List;
import java.util.Map;

/** The roles of a built package, and how its programs come to name an image. Pure. */
record ApplicationRoles(String serviceConf, List<RoleManifest> all) {

    /** Each instance has a network of its own. */
    private static final int WEB_PORT = 8080;

    /** Sites, WARs and classes are run by the node's own code. */
    List<RoleManifest> programs() {
        return all.stream().filter(role -> !role.options().command().isEmpty() && !role.options().hasImage()
                && !role.options().web().runsWar()).toList();
    }

    boolean hasOnlyPrograms() {
        return programs().size() == all.size();
    }

    /** The {@code service.conf} by which the programs run in the image. */
    String inImage(String toolchain, ImageLock.Entry image) {
        String reference = ImageOptions.BUILT_IN + toolchain;
        Config conf = ServiceConfText.parse(serviceConf, "service.conf").toConfig();
        for (RoleManifest role : programs()) {
            conf = with(with(conf, role, "image", reference), role, "command", role.options().command());
            if (role.kind() == RoleKind.WEB) {
                conf = with(conf, role, "port", WEB_PORT);
            }
        }
        return new ImageLock(Map.of(reference, image)).addedTo(conf.root().render(ConfigRenderOptions.concise()));
    }

    private static Config with(Config conf, RoleManifest role, String key, Object value) {
        return conf.withValue(ConfigUtil.joinPath("roles", role.name(), key), ConfigValueFactory.fromAnyRef(value));
    }
}
