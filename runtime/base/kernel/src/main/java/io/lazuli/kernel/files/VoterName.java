package io.lazuli.kernel.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The name under which a node has last voted in the store, and the address that its Raft port had then. The file only serves to
 * tell a person of a changed address. The node writes it again when it is missing or damaged.
 */
public record VoterName(String name, String address) {

    public static final String FILE = "voter-name";

    /** Empty if the file is missing or damaged. */
    public static Optional<VoterName> read(Path data) throws IOException {
        return CheckedLine.read(data.resolve(FILE)).map(line -> line.split(" ")).filter(words -> words.length == 2)
                .map(words -> new VoterName(words[0], words[1]));
    }

    /** The name that the replicas in this directory have, if it is not {@code name}. */
    public static Optional<String> otherThan(String name, Path data) throws IOException {
        return DataDirectory.hasReplicas(data) ? read(data).map(VoterName::name)
                .filter(kept -> !kept.equals(name)) : Optional.empty();
    }

    public void write(Path data) throws IOException {
        CheckedLine.write(data.resolve(FILE), name + " " + address);
    }
}
