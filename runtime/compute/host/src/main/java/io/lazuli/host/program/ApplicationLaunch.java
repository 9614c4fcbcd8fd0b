package io.lazuli.host.program;

import io.lazuli.host.StartFailure;
import io.lazuli.host.packages.JavaOptions;
import io.lazuli.packing.ConfText;
import io.lazuli.spec.conf.ProgramCommand;
import io.lazuli.spec.conf.ProgramVariables;
import io.lazuli.spec.role.RoleOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Gives an application in a toolchain's image what a {@link Launch} would give it. Other images get nothing. Pure. */
final class ApplicationLaunch {

    private static final String ALL_ADDRESSES = "0.0.0.0";

    private ApplicationLaunch() {}

    static Map<String, String> variables(RoleOptions role) {
        Map<String, String> variables = new HashMap<>();
        if (role.image().holdsApplication() && role.image().webPort() != 0) {
            ProgramVariables.PORTS.forEach(name -> variables.put(name, Integer.toString(role.image().webPort())));
            ProgramVariables.HOSTS.forEach(name -> variables.put(name, ALL_ADDRESSES));
        }
        return variables;
    }

    static RoleOptions withJavaOptions(RoleOptions role, int heapMib, Map<String, String> settings, Set<String> secretKeys) {
        if (!role.image().holdsApplication() || !ProgramCommand.isJava(role.command())) {
            return role;
        }
        List<String> options = new ArrayList<>(List.of("-Xmx" + heapMib + "m", "-XX:+ExitOnOutOfMemoryError"));
        for (String name : JavaOptions.variablesOf(role)) {
            if (secretKeys.contains(name)) {
                throw new StartFailure(StartFailure.Kind.LASTING, "in a toolchain's image, the secret " + name
                        + " would be on its command line; give each secret a variable of its own");
            }
            JavaOptions.applying(settings.getOrDefault(name, ""), heapMib).forEach(one -> options.add(ConfText.literalWord(one)));
        }
        List<String> command = new ArrayList<>(role.command());
        command.addAll(1, options);
        return role.withCommand(command);
    }
}
