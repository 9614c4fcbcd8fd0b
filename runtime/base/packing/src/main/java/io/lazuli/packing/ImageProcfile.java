package io.lazuli.packing;

import com.typesafe.config.ConfigRenderOptions;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Makes the lines of a Procfile the roles of a Dockerfile's image, with Heroku's rules. */
public final class ImageProcfile {

    private ImageProcfile() {}

    /**
     * Adds the roles to a {@code service.conf}, without their image and port. If the only line is {@code release}, the web role
     * is the image's own command.
     *
     * @return empty if the folder has no Procfile
     */
    public static Optional<String> addTo(String serviceConf, Tree folder) throws IOException, PackingException {
        Optional<String> path = Procfile.pathIn(folder);
        if (path.isEmpty()) {
            return Optional.empty();
        }
        StringBuilder conf =
                new StringBuilder(Procfile.roles(folder.text(path.get()).orElseThrow(), ProcfileRules.HEROKU).serviceConf());
        Set<String> lines = ServiceConfText.roles(conf.toString()).keySet();
        lines.forEach(role -> conf.append("roles.\"" + role + "\".entrypoint = " + ConfText.list(ProfileWrapper.WORDS) + "\n"));
        if (lines.contains(Procfile.WEB)) {
            conf.append("roles.web.settings.HOST = \"0.0.0.0\"\n");
        } else if (lines.equals(Set.of(Procfile.RELEASE))) {
            conf.append("roles.web.kind = web\n");
        }
        ServiceConfText.parse(serviceConf, RoleFinder.SERVICE_CONF).forEach((key, value) ->
                conf.append(ConfText.entries(Map.of(key, value.render(ConfigRenderOptions.concise())))));
        return Optional.of(conf.toString());
    }
}
