package io.lazuli.packing.recipe;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import io.lazuli.kernel.config.ShellQuoting;
import io.lazuli.packing.PackingException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Joins the scripts of recipes. Text of the source enters only as the quoted values of variables. */
final class ScriptText {

    /** The script is one argument of {@code sh}, for which Linux allows 128 KiB. */
    private static final int MAX_BYTES = 96 << 10;

    private ScriptText() {}

    static String of(List<Recipe> recipes, Map<String, String> common) throws IOException, PackingException {
        Map<String, String> variables = new TreeMap<>(common);
        variables.put("recipes", recipes.stream().map(Recipe::name).collect(Collectors.joining(" ")));
        StringBuilder script = new StringBuilder();
        for (Recipe recipe : recipes) {
            variables.putAll(recipe.arguments());
            script.append(resource(recipe.name() + ".sh"));
        }
        variables.forEach((name, value) -> script.append(name).append('=').append(ShellQuoting.quote(value)).append('\n'));
        String text = script + resource("build.sh");
        if (text.contains("\0") || text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw new PackingException("the build command or the list of libraries has a NUL, or makes a script of more than "
                    + (MAX_BYTES >> 10) + " KiB");
        }
        return text;
    }

    /** The resource {@code NAME.conf} beside the scripts. */
    static Config config(String name) {
        ConfigParseOptions options = ConfigParseOptions.defaults().setAllowMissing(false);
        return ConfigFactory.parseResources(ScriptText.class, name + ".conf", options).resolve();
    }

    static String resource(String name) throws IOException {
        try (InputStream in = ScriptText.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
