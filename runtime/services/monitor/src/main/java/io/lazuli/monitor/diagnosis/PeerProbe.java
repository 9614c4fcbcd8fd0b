package io.lazuli.monitor.diagnosis;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Tries whether ports of other nodes take a connection, all at the same time. It sends nothing. */
final class PeerProbe {

    private static final int MAX_ADDRESSES = 600;
    private static final int CONNECT_SECONDS = 3;
    /** With the look-up of the name, which has no limit of its own. */
    private static final int TOTAL_SECONDS = 8;

    /** {@code failure} is empty if the port took the connection. */
    record Result(String address, String failure) {}

    private PeerProbe() {}

    static List<Result> connect(Collection<String> addresses) {
        List<CompletableFuture<Result>> results = addresses.stream().limit(MAX_ADDRESSES)
                .map(address -> CompletableFuture
                        .supplyAsync(() -> new Result(address, failure(address)), Thread.ofVirtual().name("peer-probe")::start)
                        .completeOnTimeout(
                                new Result(address, "no answer in " + TOTAL_SECONDS + " s"), TOTAL_SECONDS, TimeUnit.SECONDS))
                .toList();
        return results.stream().map(CompletableFuture::join).toList();
    }

    private static String failure(String address) {
        int colon = address.lastIndexOf(':');
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))),
                    CONNECT_SECONDS * 1_000);
            return "";
        } catch (UnknownHostException e) {
            return "the name is not known";
        } catch (SocketTimeoutException e) {
            return "no answer in " + CONNECT_SECONDS + " s";
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
