package io.lazuli.network.router;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A request to a {@link RouterMain}, or its answer. Both ends are of the same build.
 *
 * @param namespace the router's descriptor of the network namespace that is meant, or {@link #ROUTER}
 */
record RouterMessage(int id, Verb verb, int namespace, List<String> words) {

    static final int ROUTER = -1;

    enum Verb {
        /** Makes a network namespace, and answers with its descriptor. */
        UNSHARE,
        /** Takes family, type and count, and answers with the descriptors. */
        SOCKETS,
        /** Takes descriptors. */
        CLOSE,
        /** Takes {@code PATH=VALUE}, with paths below {@code /proc/sys/net}. */
        SYSCTL,
        /** Takes a command's input, and then its words. */
        RUN,
        DONE,
        FAILED
    }

    static RouterMessage read(DataInputStream in) throws IOException {
        int id = in.readInt();
        Verb verb = Verb.valueOf(in.readUTF());
        int namespace = in.readInt();
        List<String> words = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            words.add(new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8));
        }
        return new RouterMessage(id, verb, namespace, words);
    }

    void write(DataOutputStream out) throws IOException {
        out.writeInt(id);
        out.writeUTF(verb.name());
        out.writeInt(namespace);
        out.writeInt(words.size());
        for (String word : words) {
            byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
            out.writeInt(bytes.length);
            out.write(bytes);
        }
        out.flush();
    }

    int number(int index) {
        return Integer.parseInt(words.get(index));
    }
}
