package io.lazuli.cli.team;

import io.lazuli.api.image.ImageNodes;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.CloudProbe;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.kernel.FormatLevel;

/** What nodes lack for images. Missing subordinate ids are only a note, because many images need none. */
final class ImageNodeRules extends ServiceCheck<ImageNodes> {

    private static final Check CHECK = new Check("image-nodes");
    private static final String MANUAL = "; see operate/image-nodes.md in the manual";

    ImageNodeRules() {
        super(CHECK, FormatLevel.IMAGES);
    }

    @Override
    public ImageNodes gather(CloudProbe cloud) {
        return cloud.ask(ImageNodes.TOPIC, ImageNodes.class);
    }

    @Override
    public void judge(ImageNodes facts, Diagnosis diagnosis) {
        if (!facts.nodes().isEmpty()) {
            diagnosis.checked(CHECK, "programs and ids for images on " + Words.count(facts.nodes().size(), "node"));
        }
        for (ImageNodes.ImageNode node : facts.nodes()) {
            if (!node.problem().isEmpty()) {
                diagnosis.add(Finding.Severity.WARNING, CHECK, node.name(), node.name() + " cannot run images",
                        "their instances run on other nodes, or wait", node.problem() + MANUAL);
            } else if (!node.idsProblem().isEmpty()) {
                diagnosis.add(Finding.Severity.NOTE, CHECK, node.name(), node.name() + " gives each image only one user",
                        "images that change their user fail there", node.idsProblem() + MANUAL);
            }
        }
    }
}
