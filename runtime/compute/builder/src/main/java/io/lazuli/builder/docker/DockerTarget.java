package io.lazuli.builder.docker;

import io.lazuli.api.build.BuildApi;
import io.lazuli.builder.work.BuildFailure;
import io.lazuli.builder.work.Workspace;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.dockerfile.BuildahInputs;
import io.lazuli.packing.dockerfile.BuildahScript;
import io.lazuli.packing.dockerfile.Dockerfile;
import io.lazuli.packing.dockerfile.SourcePattern;
import io.lazuli.packing.image.ImageException;
import io.lazuli.spec.agent.ImageSupport;
import io.lazuli.spec.conf.CommitVariables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One Dockerfile of a build. Methods block.
 *
 * @param context a folder of the source
 * @param contextInside the same as buildah sees it
 */
record DockerTarget(
        BuildApi.Dockerfile order, Dockerfile file, StepVariables variables, BuildContext context, String contextInside) {

    private static final String SOURCE = "/source";
    /** The command line has applied the user's patterns. */
    private static final String IGNORED = BuildContext.ADDED_DOCKERFILE + "*\n";
    /** The steps keep the container's filter of system calls, its limit of open files, and its name, which resolves. */
    private static final String BUILD = "buildah build --pull-never --layers --force-rm --format docker --identity-label=false"
            + " --security-opt seccomp=unconfined --ulimit nofile=$(ulimit -Hn) --uts host"
            + " --file " + BuildahScript.DOCUMENTS + "/Dockerfile --ignorefile "
            + BuildahScript.DOCUMENTS + "/ignore --build-context " + BuildahScript.DOCUMENTS_CONTEXT + "="
            + BuildahScript.DOCUMENTS + " \"$@\"";

    static DockerTarget read(BuildApi.Dockerfile order, int maxBytes, Workspace workspace) throws IOException {
        Path top = workspace.source().toRealPath();
        BuildContext source = new BuildContext(top);
        Path context = source.find(order.context()).filter(Files::isDirectory)
                .orElseThrow(() -> new BuildFailure("the source has no folder " + ImageException.quote(order.context())));
        Path path = source.find(order.file()).filter(Files::isRegularFile)
                .orElseThrow(() -> new BuildFailure("the source has no file " + ImageException.quote(order.file())));
        if (Files.size(path) > maxBytes) {
            throw refusal(order, "it has more than " + (maxBytes >> 10) + " KiB; move its scripts into files");
        }
        Map<String, String> arguments = new HashMap<>(order.args());
        arguments.putAll(workspace.job().settings());
        try {
            Dockerfile file = parse(new String(Files.readAllBytes(path), StandardCharsets.UTF_8), order.stage(), arguments,
                    CommitVariables.of(workspace.job().commit()));
            StepVariables variables = new StepVariables(file, workspace.job().secrets(), workspace.mirrorVariables());
            return new DockerTarget(order, file, variables, new BuildContext(context), SOURCE + "/" + top.relativize(context));
        } catch (PackingException e) {
            throw refusal(order, e.getMessage());
        }
    }

    /** @param offered become arguments only if the file declares them, because a new value may cost buildah its cache */
    private static Dockerfile parse(String text, String stage, Map<String, String> given, Map<String, String> offered)
            throws PackingException {
        String architecture = ImageSupport.UNTRIED.architecture();
        Map<String, String> arguments = new HashMap<>(offered);
        arguments.putAll(given);
        Dockerfile withAll = new Dockerfile(text, stage, arguments, architecture);
        return arguments.keySet().removeIf(name -> !given.containsKey(name) && !withAll.declares(name))
                ? new Dockerfile(text, stage, arguments, architecture) : withAll;
    }

    BuildahScript translate(Map<String, BuildahInputs.LocalImage> images, Set<String> secrets, Buildah buildah, int memoryMib,
            Set<SourcePattern> unmatched) throws IOException {
        try {
            return BuildahScript.of(file, new BuildahInputs(
                    images, secrets, variables.implicit, buildah.minorVersion(), context, memoryMib, unmatched));
        } catch (PackingException e) {
            throw refusal(order, e.getMessage());
        }
    }

    private static BuildFailure refusal(BuildApi.Dockerfile order, String why) {
        return new BuildFailure(nameOf(order) + ": " + why);
    }

    /** For people. */
    static String nameOf(BuildApi.Dockerfile order) {
        return order.file().replace(".lazuli.", "") + (order.stage().isEmpty() ? "" : " (stage " + order.stage() + ")");
    }

    /** Writes the script's files, and returns the call that builds it. */
    BuildahSandbox.Call prepare(BuildahScript script, String tag, Workspace workspace) throws IOException {
        Path documents = workspace.newDirectory("dockerfile");
        Files.writeString(documents.resolve("Dockerfile"), script.text());
        Files.writeString(documents.resolve("ignore"), IGNORED);
        for (Map.Entry<String, String> document : script.documents().entrySet()) {
            Path path = documents.resolve(document.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, document.getValue());
            if (document.getKey().startsWith(BuildahScript.SCRIPTS)) {
                Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
        }
        if (script.needsTools()) {
            BuildahRoot.writeTools(documents.resolve(BuildahScript.TOOLS));
        }
        script.carriers().forEach(variables::passByEnvironment);
        return new BuildahSandbox.Call(variables.script + BUILD,
                Stream.concat(variables.options.stream(), Stream.of("--tag=" + tag, contextInside)).toList(),
                variables.environment,
                Map.of(SOURCE, workspace.source(), BuildahScript.DOCUMENTS, BuildahSandbox.handOver(documents)));
    }
}
