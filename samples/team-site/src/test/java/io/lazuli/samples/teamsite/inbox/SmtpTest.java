package io.lazuli.samples.teamsite.inbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.samples.teamsite.base.Settings;
import io.lazuli.samples.teamsite.base.TestCertificate;
import io.lazuli.testsupport.Area;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.mail.MailException;

/** Each mail goes to a server of this test, on the loopback interface. */
@Tag(Area.SITE)
class SmtpTest {

    private static final String PASSWORD = "Grüße für 5 €";
    private static final List<String> SECURE = List.of("starttls", "tls");

    @AutoClose
    private TestCertificate certificate;
    private final List<String> received = new ArrayList<>();

    @BeforeEach
    void makeCertificate(@TempDir Path directory) throws Exception {
        certificate = new TestCertificate(directory);
    }

    @Test
    void theLoginAndTheMailTravelInTls() throws Exception {
        certificate.trust();
        for (String security : SECURE) {
            send("localhost", security, security);
            assertEquals(List.of("login site:" + PASSWORD + " in TLS", "mail in TLS"), received, security);
        }
    }

    @Test
    void aServerWithAnUnknownCertificateOrAnotherNameGetsNothing() throws Exception {
        SECURE.forEach(security -> assertGetsNothing("localhost", security, security));
        certificate.trust();
        SECURE.forEach(security -> assertGetsNothing("127.0.0.1", security, security));
    }

    @Test
    void byDefaultAServerWithoutTlsGetsNothing() {
        assertGetsNothing("localhost", "", "none");
    }

    private void assertGetsNothing(String host, String security, String offered) {
        assertThrows(MailException.class, () -> send(host, security, offered), security);
        assertEquals(List.of(), received, security);
    }

    private void send(String host, String security, String offered) throws Exception {
        received.clear();
        SSLContext tls = certificate.ofServer();
        try (ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Thread server = Thread.ofVirtual().start(() -> {
                try (Socket client = listener.accept()) {
                    serve(client, offered, tls);
                } catch (IOException e) {
                    System.out.println("the mail connection has ended: " + e);
                }
            });
            Smtp smtp = new Smtp(new Settings("site", Map.of("SMTP_HOST", host, "SMTP_PORT", "" + listener.getLocalPort(),
                    "SMTP_SECURITY", security, "SMTP_USER", "site", "SMTP_PASSWORD", PASSWORD,
                    "SMTP_FROM", "site@example.org", "SITE_URL", "https://team.example.org")));
            try {
                smtp.send("bob@example.org", "Post", "Lunch", "/inbox");
            } finally {
                assertTrue(server.join(Duration.ofMinutes(2)), "the client has left its connection open");
            }
        }
    }

    private void serve(Socket client, String offered, SSLContext tls) throws IOException {
        boolean implicit = offered.equals("tls");
        Socket socket = implicit ? tls.getSocketFactory().createSocket(client, null, true) : client;
        reply(socket, "220 ready");
        if (converse(socket, offered.equals("starttls") ? "250-STARTTLS\r\n" : "", implicit)) {
            converse(tls.getSocketFactory().createSocket(client, null, true), "", true);
        }
    }

    /** Returns whether the client has asked for TLS. */
    private boolean converse(Socket socket, String extensions, boolean inTls) throws IOException {
        String how = inTls ? " in TLS" : " in clear";
        BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        for (String command = in.readLine(); command != null; command = in.readLine()) {
            if (command.equals("STARTTLS")) {
                reply(socket, "220 go on");
                return true;
            } else if (command.startsWith("AUTH PLAIN ")) {
                String login = new String(Base64.getDecoder().decode(command.replace("AUTH PLAIN ", "")), StandardCharsets.UTF_8);
                received.add("login " + login.substring(login.indexOf('\0') + 1).replace('\0', ':') + how);
                reply(socket, "235 welcome");
            } else if (command.equals("DATA")) {
                reply(socket, "354 go on");
                boolean whole = in.lines().takeWhile(line -> !line.equals(".")).toList().contains("Lunch");
                received.add((whole ? "mail" : "something else") + how);
                reply(socket, "250 ok");
            } else {
                reply(socket, command.startsWith("EHLO") ? "250-hello\r\n" + extensions + "250 AUTH PLAIN" : "250 ok");
            }
        }
        return false;
    }

    private static void reply(Socket socket, String text) throws IOException {
        socket.getOutputStream().write((text + "\r\n").getBytes(StandardCharsets.UTF_8));
    }
}
