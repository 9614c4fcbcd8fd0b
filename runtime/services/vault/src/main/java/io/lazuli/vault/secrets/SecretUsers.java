package io.lazuli.vault.secrets;

import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.UpdateService.Roll;
import io.lazuli.fabric.api.UpdateService.SecretUse;
import io.lazuli.kernel.Blocking;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Asks the deployments of a project about their secrets. It blocks. The fabric starts after the secrets, so it comes late. */
record SecretUsers(Supplier<FabricService> fabric) {

    List<String> deployments(String project) {
        return Blocking.await(fabric.get().deployments()).stream().filter(info -> info.project().equals(project))
                .map(FabricService.DeploymentInfo::name).sorted().toList();
    }

    /** It fails if one deployment does not answer, because that may need any version. */
    List<SecretUse> uses(String project) {
        List<CompletionStage<SecretUse>> asked = deployments(project).stream().map(fabric.get().updates()::secretUse).toList();
        return asked.stream().map(Blocking::await).toList();
    }

    /** Begins the updates that are due. A deployment that does not answer waits. */
    Map<String, Roll> follow(List<String> deployments) {
        Map<String, CompletionStage<Roll>> asked = new TreeMap<>();
        deployments.forEach(name -> asked.put(name, fabric.get().updates().followSecrets(name)
                .exceptionally(failure -> new Roll(Roll.State.WAITING, 0, FabricAsking.rootMessage(failure)))));
        Map<String, Roll> rolls = new TreeMap<>();
        asked.forEach((name, roll) -> rolls.put(name, Blocking.await(roll)));
        return rolls;
    }
}
