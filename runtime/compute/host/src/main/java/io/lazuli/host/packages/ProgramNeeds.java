package io.lazuli.host.packages;

import io.lazuli.packing.PackingException;
import io.lazuli.packing.ProcfileRules;
import io.lazuli.packing.ProfileWrapper;
import io.lazuli.packing.input.StoredInput;
import io.lazuli.spec.agent.ProgramSearch.Need;
import io.lazuli.spec.agent.ProgramSearch.Needs;
import io.lazuli.spec.agent.ProgramSearch.Program;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.MountedFiles;
import io.lazuli.spec.conf.ProgramCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the programs that the commands of a package expect of the machine. It follows scripts to their interpreters. Blocks. */
public final class ProgramNeeds {

    private static final int MAX_SHEBANG_BYTES = 256;
    /** A script may be the interpreter of another. */
    private static final int MAX_SCRIPTS = 4;
    private static final int MAX_CALLS_PER_ROLE = 8;

    private ProgramNeeds() {}

    public static Needs of(Path jar, List<Program> programs) throws IOException, InvalidPackageException {
        List<Need> needs = new ArrayList<>();
        StoredInput stored = StoredInput.open();
        try (stored; PackageArchive archive = PackageArchive.open(jar)) {
            boolean profile = archive.readFolder().filter(ProfileWrapper::hasScripts).isPresent()
                    && archive.rules() == ProcfileRules.HEROKU;
            for (Program role : programs) {
                List<ShellCalls.Call> calls = ShellCalls.of(role.command());
                Optional<String> first = ShellCalls.programIn(role.command());
                if (calls.isEmpty() && first.isPresent() && !ProgramCommand.isJava(role.command())) {
                    // The node also searches the top of the package for the first word of a command. A shell does not.
                    boolean atTop = first.get().equals(role.command().getFirst()) && has(archive, first.get());
                    calls = List.of(new ShellCalls.Call(atTop ? "./" + first.get() : first.get(), true));
                }
                for (ShellCalls.Call call : calls.stream().limit(MAX_CALLS_PER_ROLE).toList()) {
                    // A profile may put any folder of the package on the PATH, and also one of the machine.
                    outside(archive, call.program(), role.searchPath(), MAX_SCRIPTS)
                            .filter(program -> !profile || archive.find(name -> ("/" + name).endsWith("/" + program)).isEmpty())
                            .map(program -> new Need(role.role(), program, role.searchPath(), call.certain() && !profile))
                            .ifPresent(needs::add);
                }
            }
        } catch (PackingException e) {
            throw new IOException(e.getMessage(), e);
        }
        return new Needs(PackageFiles.shapeOf(jar).folder(), needs.stream().distinct().toList());
    }

    /** What the machine must have to run the program. Empty if that is nothing, or not known. */
    private static Optional<String> outside(PackageArchive archive, String program, String searchPath, int scripts)
            throws IOException {
        if (program.startsWith("/")) {
            return Optional.of(program);
        }
        List<String> places = program.contains("/") ? List.of(".")
                : Stream.concat(Stream.of(ProgramCommand.TOOLS), Stream.of(searchPath.split(":", -1)))
                        .filter(place -> !place.startsWith("/") && !(place.isEmpty() && searchPath.isEmpty())).toList();
        for (String place : places) {
            String path = "./" + place + "/" + program;
            if (has(archive, path)) {
                Optional<String> interpreter = interpreterOf(archive, path).filter(any -> scripts > 0);
                return interpreter.isEmpty() ? interpreter : outside(archive, interpreter.get(), searchPath, scripts - 1);
            }
        }
        // A zip may name its entries in ways that only unpacking makes equal.
        boolean unsure = program.contains("/") || places.size() > 1
                || archive.find(name -> name.endsWith("./" + program)
                        || name.endsWith("./" + ProgramCommand.TOOLS + "/" + program)).isPresent();
        return unsure ? Optional.empty() : Optional.of(program);
    }

    private static Optional<String> interpreterOf(PackageArchive archive, String path) throws IOException {
        String head = new String(archive.head(entryOf(path), MAX_SHEBANG_BYTES).orElseThrow(), StandardCharsets.UTF_8);
        return !head.startsWith("#!") ? Optional.empty()
                : ShellCalls.programIn(List.of(head.substring(2).split("\n", 2)[0].strip().split("\\s+", -1)));
    }

    private static boolean has(PackageArchive archive, String path) throws IOException {
        return !path.startsWith("/") && archive.head(entryOf(path), 0).isPresent() && archive.isExecutable(entryOf(path));
    }

    private static String entryOf(String path) {
        return String.join("/", MountedFiles.namesIn(path));
    }
}
