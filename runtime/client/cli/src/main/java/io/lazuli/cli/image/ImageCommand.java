package io.lazuli.cli.image;

import io.lazuli.api.image.ImageApi;
import io.lazuli.cli.command.ServiceCall;
import picocli.CommandLine.Command;

/** {@code lazuli image}. */
@Command(name = "image", description = "Shows the container images that the cloud stores.", mixinStandardHelpOptions = true,
        subcommands = ImageCommand.ListImages.class)
public final class ImageCommand {

    @Command(name = "list", description = "Lists images with the deployments that use them. An image goes when none needs it.")
    static final class ListImages extends ServiceCall {

        ListImages() {
            super("images");
        }

        @Override
        protected void run() {
            print(admin().ask(ImageApi.LIST), json, ImageText::list);
        }
    }
}
