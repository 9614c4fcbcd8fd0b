package io.lazuli.volume.snapshot.linux;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** The process of a {@link FileBroker}. It writes its pid and the number of its socket, and ends with its standard input. */
public final class FileBrokerMain {

    /** A slow call, such as the deletion of a large file, then does not prolong the pause of another volume. */
    private static final int THREADS = 4;

    private FileBrokerMain() {}

    public static void main(String[] arguments) throws IOException {
        Libc.load();
        int[] pair = Packet.socketPair();
        for (int i = 0; i < THREADS; i++) {
            Thread.ofPlatform().daemon().uncaughtExceptionHandler(FileBrokerMain::fail).start(() -> serve(pair[0]));
        }
        new FileOutputStream(FileDescriptor.out)
                .write(ByteBuffer.allocate(2 * Long.BYTES).putLong(ProcessHandle.current().pid()).putLong(pair[1]).array());
        System.in.readAllBytes();
    }

    private static void serve(int socket) {
        try {
            while (true) {
                Packet request = Packet.receive(socket);
                FileCall call = FileCall.of(request);
                Packet answer = call.toAnswer(call.run());
                answer.send(request.descriptors()[0]);
                answer.closeDescriptors();
                request.closeDescriptors();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void fail(Thread thread, Throwable failure) {
        System.err.println("The file broker ends: " + failure);
        Runtime.getRuntime().halt(1);
    }
}
