package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.api.fabric.DeploymentApi.ListInstances;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Waits until as many instances of a deployment are ready as it wants, and shows how far it is. */
final class InstanceWatch {

    private InstanceWatch() {}

    /** @return whether all became ready in time */
    static boolean awaitReady(AdminClient admin, Console console, String deployment, long timeoutMillis) {
        return awaitReady(admin, console, deployment, timeoutMillis, false);
    }

    /** @param failFast whether an instance that has failed ends the wait, with a {@link CliException} */
    static boolean awaitReady(AdminClient admin, Console console, String deployment, long timeoutMillis, boolean failFast) {
        long deadline = System.nanoTime() + timeoutMillis * 1_000_000;
        while (true) {
            try {
                int wanted = 0;
                int ready = 0;
                for (Deployment.Role role : admin.call(DeploymentApi.SHOW, new OfDeployment(deployment)).roles()) {
                    wanted += role.instances();
                    ready += role.ready();
                }
                if (ready == wanted && settled(admin, deployment, wanted)) {
                    console.clearProgress();
                    return true;
                }
                if (failFast) {
                    instances(admin, deployment).forEach(InstanceWatch::requireNoFailure);
                }
                console.progress(ready + " of " + wanted + " instances ready" + states(admin, deployment));
            } catch (AdminException e) {
                if (e.status() != 503) {
                    throw e;
                }
            }
            if (System.nanoTime() - deadline >= 0) {
                console.clearProgress();
                return false;
            }
            Processes.pause();
        }
    }

    private static void requireNoFailure(Instance instance) {
        String state = instance.state();
        if (state.equals("Cycling") || state.equals("Failed")) {
            throw new CliException(instance.shortName() + " has failed: " + instance.lastError());
        }
    }

    /** After scaling down the surplus instances still stop for a while. */
    private static boolean settled(AdminClient admin, String deployment, int wanted) {
        return instances(admin, deployment).size() == wanted;
    }

    private static String states(AdminClient admin, String deployment) {
        Map<String, Integer> states = new TreeMap<>();
        instances(admin, deployment).forEach(instance -> states.merge(instance.state(), 1, Integer::sum));
        return states.isEmpty() ? "" : " " + states.toString().replace('{', '(').replace('}', ')').replace("=", ": ");
    }

    static List<Instance> instances(AdminClient admin, String deployment) {
        return admin.call(DeploymentApi.INSTANCES, ListInstances.of(deployment)).instances();
    }

    static CliException notReady(String deployment, int timeoutSeconds) {
        return new CliException("not every instance of " + deployment + " is ready after " + timeoutSeconds
                + " s; 'lazuli ps " + deployment + "' shows why, 'lazuli logs " + deployment + "' what they wrote");
    }
}
