package io.lazuli.image.pull;

import io.lazuli.api.backup.ItemKind;
import io.lazuli.image.store.ImageStore;
import io.lazuli.net.client.OutsideClient;
import io.lazuli.service.Descriptor;
import io.lazuli.service.RowKind;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.service.network.ProjectEgress;
import io.lazuli.service.projects.Projects;

/** Pulls of images, and the list of registries. The node that takes a request pulls. */
public final class NodeImagePulls implements Service {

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
        node.backup(ItemKind.REGISTRIES, new RegistryTransfer(node.documents(), node.formatLevel()));
        node.routes(routes -> {
            new RegistryRoutes(node.documents(), node.formatLevel()).addTo(routes);
            new PullRoutes(puller::poll, node.require(Projects.class)::of, node.formatLevel()).addTo(routes);
        });
    }
}
