package io.lazuli.samples.teamsite.inbox;

import io.lazuli.samples.teamsite.base.Settings;
import io.lazuli.samples.teamsite.base.Typed;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.time.Duration;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Stream;
import org.springframework.mail.MailPreparationException;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.mail.javamail.MimeMessageHelper;

/** The office's mail server. Mails are plain text, so nothing that a user has typed can be markup. */
final class Smtp {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_SUBJECT_LENGTH = 120;

    private final JavaMailSenderImpl sender = new JavaMailSenderImpl();
    private final InternetAddress from;
    private final String siteUrl;

    /** @throws IllegalStateException if a setting is missing or wrong */
    Smtp(Settings settings) {
        String security = settings.find("SMTP_SECURITY").orElse("starttls").toLowerCase(Locale.ROOT);
        int usualPort = switch (security) {
            case "starttls" -> 587;
            case "tls" -> 465;
            case "none" -> 25;
            default -> throw new IllegalStateException("SMTP_SECURITY must be starttls, tls or none");
        };
        sender.setHost(settings.require("SMTP_HOST"));
        sender.setPort(settings.find("SMTP_PORT").map(Integer::parseInt).orElse(usualPort));
        settings.find("SMTP_USER").ifPresent(sender::setUsername);
        settings.find("SMTP_PASSWORD").ifPresent(sender::setPassword);
        siteUrl = settings.require("SITE_URL").replaceFirst("/+$", "");
        try {
            from = new InternetAddress(settings.require("SMTP_FROM"), true);
        } catch (AddressException e) {
            throw new IllegalStateException("SMTP_FROM is no mail address", e);
        }
        Properties options = sender.getJavaMailProperties();
        Stream.of("connectiontimeout", "timeout", "writetimeout")
                .forEach(name -> options.setProperty("mail.smtp." + name, Long.toString(TIMEOUT.toMillis())));
        Stream.of("enable", "required")
                .forEach(name -> options.setProperty("mail.smtp.starttls." + name, "" + security.equals("starttls")));
        options.setProperty("mail.smtp.ssl.enable", "" + security.equals("tls"));
        options.setProperty("mail.smtp.ssl.checkserveridentity", "true");
        options.setProperty("mail.smtp.auth", "" + (sender.getUsername() != null));
        // The library would otherwise look up the machine's own name, for the greeting and for the id of each mail.
        options.setProperty("mail.smtp.localhost", from.getAddress().replaceFirst(".*@", ""));
        options.setProperty("mail.from", from.getAddress());
    }

    /** @param path where the mail leads, in this application */
    void send(String to, String siteName, String text, String path) {
        MimeMessage mail = sender.createMimeMessage();
        try {
            MimeMessageHelper parts = new MimeMessageHelper(mail, "UTF-8");
            parts.setFrom(from);
            parts.setTo(new InternetAddress(to, true));
            parts.setSubject(Typed.shortened(Typed.oneLine("[" + siteName + "] " + text), MAX_SUBJECT_LENGTH));
            parts.setText(text + "\n\n" + siteUrl + path + "\n");
            mail.setHeader("Auto-Submitted", "auto-generated");
        } catch (MessagingException e) {
            throw new MailPreparationException(e);
        }
        sender.send(mail);
    }
}
