package io.lazuli.image.pull;

import io.lazuli.api.ApiException;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.image.store.ImageStore;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.net.client.OutsideClient;
import io.lazuli.service.ClusterMembers;
import io.lazuli.service.Descriptor;
import io.lazuli.service.RowKind;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.service.network.ProjectEgress;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.Projects;
import java.time.Duration;

/** Pulls of images, and the list of registries. The node that takes a request pulls. */
public final class NodeImagePulls implements Service {

    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(2);

    @Override
    public Descriptor describe() {
        return Descriptor.named("image-pulls").backingUp(ItemKind.REGISTRIES).storing(
                RowKind.documents(RegistryList.DOCUMENT, new RowKind.BackedUp(ItemKind.REGISTRIES)),
                RowKind.documents(IndexCache.DOCUMENT, new RowKind.Transient("the next pull reads the index again")));
    }

    @Override
    public void start(ServiceContext node) {
        ImagePuller puller = new ImagePuller(new ImagePuller.Needs(node.require(ImageStore.class), node.documents(),
                node.require(SecretValues.class), node.require(ProjectEgress.class), node.require(OutsideClient.class)),
                PullLimits.DEFAULT);
        node.closeBeforeActors(puller);
        node.repeat(new Periodic.OnEveryNode("abandoned-pulls", SWEEP_INTERVAL, puller::removeAbandoned));
        node.provide(ImagePulls.class, new BlockingPulls(puller::poll, PullLimits.DEFAULT.retries()));
        node.backup(ItemKind.REGISTRIES, new RegistryTransfer(node.documents(), () -> requireLevel(node)));
        node.routes(routes -> {
            new RegistryRoutes(node.documents(), () -> requireLevel(node)).addTo(routes);
            new PullRoutes(puller::poll, node.require(Projects.class)::of, () -> requireLevel(node)).addTo(routes);
        });
    }

    /** A cloud that has just been started or upgraded is about to reach the level. */
    private static void requireLevel(ServiceContext node) {
        if (!node.formatLevel().hasReached(FormatLevel.IMAGES)) {
            throw new ClusterMembers(node.system()).allUnderstand(FormatLevel.IMAGES)
                    ? ApiException.busy("the cloud has not reached format level " + FormatLevel.IMAGES + " yet")
                    : ApiException.nodesTooOld("images and registries", FormatLevel.IMAGES);
        }
    }
}
