package io.lazuli.storage.conformance.site;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Takes mails by SMTP on loopback, and keeps them as they came. */
final class MailServer implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<String> mails = new CopyOnWriteArrayList<>();

    MailServer() throws IOException {
        Thread.ofVirtual().start(() -> {
            while (!listener.isClosed()) {
                try (Socket client = listener.accept()) {
                    serve(client);
                } catch (IOException e) {
                    System.out.println("a mail connection has ended: " + e);
                }
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    /** With their headers. Soft line breaks of quoted-printable are undone. */
    List<String> mailsTo(String login) {
        return mails.stream().filter(mail -> mail.contains("To: " + login + "@example.org\n")).toList();
    }

    private void serve(Socket client) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
        PrintStream out = new PrintStream(client.getOutputStream(), true, StandardCharsets.UTF_8);
        out.print("220 ready\r\n");
        for (String command = in.readLine(); command != null; command = in.readLine()) {
            if (command.equals("DATA")) {
                out.print("354 go on\r\n");
                mails.add(in.lines().takeWhile(line -> !line.equals(".")).collect(Collectors.joining("\n")).replace("=\n", ""));
            }
            out.print(command.equals("QUIT") ? "221 bye\r\n" : "250 ok\r\n");
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
