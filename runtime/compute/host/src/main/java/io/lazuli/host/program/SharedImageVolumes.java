package io.lazuli.host.program;

import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.container.Container;
import io.lazuli.host.container.ContainerFiles;
import io.lazuli.host.image.UnpackedImage;
import io.lazuli.host.network.NetworkNamespace;
import io.lazuli.host.volume.InstanceVolumes.Member;
import io.lazuli.spec.role.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives a volume that images share its first files and its owner. One run does that for all members, so the result does not
 * depend on who starts first. It is for the run's thread, and blocks.
 *
 * @param own the files of the run's container
 */
record SharedImageVolumes(CodeSpec code, NetworkNamespace network, ContainerFiles own) {

    /** See {@link io.lazuli.host.volume.InstanceVolumes.User#prepareShared}. */
    void prepare(VolumeMount mount, Path volume, boolean empty, Supplier<List<Member>> members) throws IOException {
        boolean fromPackage = empty && own.copyFirstContent(mount, volume);
        boolean needsFiles = empty && !fromPackage;
        if (needsFiles || own.belongsToNode(volume)) {
            List<Member> all = Stream.concat(members.get().stream(), Stream.of(new Member(code.options().image(), mount)))
                    .filter(member -> !member.image().digest().isEmpty()).distinct().toList();
            for (Member member : all) {
                if (needsFiles ? own.isEmpty(volume) : own.belongsToNode(volume)) {
                    withImageOf(member, fromPackage ? files -> files.claim(member.mount(), volume)
                            : files -> files.offer(member.mount(), volume, empty));
                }
            }
        }
        own.adoptFilesOfNode(volume);
    }

    private interface Step {
        void run(ContainerFiles files) throws IOException;
    }

    private void withImageOf(Member member, Step step) throws IOException {
        if (member.image().equals(code.options().image())) {
            step.run(own);
            return;
        }
        Path directory = Files.createTempDirectory(code.place().workDirectory().toAbsolutePath(), "member-");
        try (UnpackedImage image = code.grant().containers().orElseThrow().open(code.grant().project(), member.image());
                Container container = new Container(network, directory)) {
            step.run(container.mount(image, code.key(), member.image(), List.of(), network.resolverConfiguration()));
        }
    }
}
