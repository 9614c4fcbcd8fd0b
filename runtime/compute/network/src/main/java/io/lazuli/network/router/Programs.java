package io.lazuli.network.router;

import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The paths of the programs that networks need. */
public record Programs(String setsid, String unshare, String nsenter, String ip, String nft, String slirp) {

    /** Only root has the {@code sbin} directories on its {@code PATH}. */
    private static final String DIRECTORIES = "/usr/local/bin:/usr/bin:/bin:/usr/local/sbin:/usr/sbin:/sbin";

    /** It blocks, and fails with a message for people if the machine lacks anything. */
    public static Programs find() throws IOException {
        if (!Epoll.isAvailable()) {
            throw new IOException("it needs Linux on x86-64 or ARM64, and a temporary directory whose programs may run");
        }
        Set<String> missing = new TreeSet<>();
        Programs found = new Programs(locate("setsid", "util-linux", missing), locate("unshare", "util-linux", missing),
                locate("nsenter", "util-linux", missing), locate("ip", "iproute2", missing), locate("nft", "nftables", missing),
                locate("slirp4netns", "slirp4netns", missing));
        if (!missing.isEmpty()) {
            throw new IOException("programs are missing; install " + String.join(", ", missing));
        }
        if (!Files.isWritable(Path.of("/dev/net/tun"))) {
            throw new IOException("the node's user cannot open /dev/net/tun; the device should have the mode 666");
        }
        return found;
    }

    private static String locate(String program, String inPackage, Set<String> missing) {
        return Stream.of((DIRECTORIES + ":" + System.getenv().getOrDefault("PATH", "")).split(":"))
                .filter(directory -> directory.startsWith("/")).map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable).map(Path::toString).findFirst().orElseGet(() -> {
                    missing.add(inPackage);
                    return program;
                });
    }
}
