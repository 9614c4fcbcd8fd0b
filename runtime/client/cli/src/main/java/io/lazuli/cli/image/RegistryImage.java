package io.lazuli.cli.image;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.image.ImageApi;
import io.lazuli.api.image.PullApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Progress;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.packing.image.ImageReference;
import java.util.HashSet;
import java.util.Set;

/** An image that a node pulls. */
public final class RegistryImage implements ImageOrigin {

    private final String reference;
    private final String secret;
    private final Console console;
    private final Set<String> warned = new HashSet<>();
    private String digest = "";

    /** @param secret with the registry's credentials; empty for the project's usual one */
    public RegistryImage(String reference, String secret, Console console) {
        this.reference = reference;
        this.secret = secret;
        this.console = console;
    }

    public static ImageReference parse(String reference) {
        try {
            return ImageReference.parse(reference);
        } catch (ImageException e) {
            throw new CliException(e.getMessage());
        }
    }

    @Override
    public ImageLock.Entry resolve(AdminClient admin, String deployment, ImageApi.Support support) {
        console.progress("resolving " + reference);
        PullApi.Progress state = poll(admin, deployment, true);
        while (!state.done()) {
            state = poll(admin, deployment, true);
        }
        return new ImageLock.Entry(digest, state.manifests(), state.volumes(), state.exposedPorts());
    }

    @Override
    public Transfer store(AdminClient admin, String deployment) {
        console.progress("pulling " + reference);
        Progress bar = new Progress(console, reference, 0);
        PullApi.Progress state = poll(admin, deployment, false);
        while (!state.done()) {
            if (state.missingBytes() > 0) {
                bar.expect(state.missingBytes() - bar.totalBytes());
                bar.show(state.fetchedBytes());
            }
            state = poll(admin, deployment, false);
        }
        return new Transfer("pulled", state.layers(), state.missingLayers(), state.missingBytes());
    }

    /** The node delays its answer, and limits the time of the whole pull. */
    private PullApi.Progress poll(AdminClient admin, String deployment, boolean resolveOnly) {
        PullApi.Pull request = new PullApi.Pull(deployment, reference, digest, secret, resolveOnly);
        PullApi.Progress state = patiently(() -> admin.patient().call(PullApi.PULL, request));
        if (digest.isEmpty()) {
            digest = state.digest();
        }
        state.warnings().stream().filter(warned::add).forEach(warning -> console.note("lazuli: warning: " + warning));
        return state;
    }
}
