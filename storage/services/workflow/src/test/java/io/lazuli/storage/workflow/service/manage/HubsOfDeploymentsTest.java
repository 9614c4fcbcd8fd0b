package io.lazuli.storage.workflow.service.manage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.Resource;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.projects.Ownership;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.Projects;
import io.lazuli.storage.workflow.HubName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HubsOfDeploymentsTest {

    private final HubsOfDeployments hubs = HubsOfDeployments.of(new Fixed(), "home");

    @Test
    void aDeploymentHasItsHubInTheAccountOfItsProjectAlone() {
        assertEquals(List.of("shop"), accountsWithHubOf("cart"));
        assertEquals(List.of("home"), accountsWithHubOf("old"));
        assertEquals(List.of("home"), accountsWithHubOf("removed"));
    }

    private List<String> accountsWithHubOf(String deployment) {
        return Stream.of("home", "shop", "bank")
                .filter(account -> Blocking.await(hubs.has(HubName.ofDeployment(account, deployment)))).toList();
    }

    private static final class Fixed implements Projects {

        @Override
        public CompletionStage<List<Project>> list() {
            return CompletableFuture.completedStage(List.of(new Project("a", "shop", true), new Project("b", "bank", true)));
        }

        @Override
        public CompletionStage<Optional<String>> of(Resource resource) {
            return ownership().thenApply(all -> all.of(resource));
        }

        @Override
        public CompletionStage<Ownership> ownership() {
            return CompletableFuture.completedStage(
                    new Ownership(Map.of(Resource.deployment("cart"), "a", Resource.deployment("old"), "default")));
        }
    }
}
