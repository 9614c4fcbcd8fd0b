package io.lazuli.systemtest.blobs;

import io.lazuli.role.BlobChange;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import java.awt.Image;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import javax.imageio.ImageIO;

/** Roles that take the changes of blobs. */
public final class BlobRoles {

    private BlobRoles() {}

    /** Puts {@code KIND CONTAINER/NAME} into the queue {@code seen-DEPLOYMENT}, and fails for the name {@code bad}. */
    public static class Noting implements QueueRole {

        @Override
        public void onStart(RoleContext context) {
            context.queue("seen-" + context.deployment()).createIfAbsent();
        }

        @Override
        public void onMessage(RoleMessage message, RoleContext context) throws IOException, InterruptedException {
            BlobChange change = message.blob();
            if (change.name().equals("bad")) {
                throw new IOException("it is bad");
            }
            context.queue("seen-" + context.deployment())
                    .put(change.kind().name().toLowerCase(Locale.ROOT) + " " + change.container() + "/" + change.name());
        }
    }

    /** Keeps a picture of 8 pixels in the container {@code thumbs}, and marks the original. It has a SAS link of the account. */
    public static final class Thumbnailer extends Noting {

        private final HttpClient http = HttpClient.newHttpClient();

        @Override
        public void onMessage(RoleMessage message, RoleContext context) throws IOException, InterruptedException {
            BlobChange change = message.blob();
            String name = URLEncoder.encode(change.name(), StandardCharsets.UTF_8).replace("+", "%20");
            String link = context.settings().get("link");
            String original = link.replace("?", "/" + change.container() + "/" + name + "?");
            String thumbnail = link.replace("?", "/thumbs/" + name + "?");
            if (change.kind() == BlobChange.Kind.DELETED) {
                send(request(thumbnail).DELETE());
            } else {
                byte[] picture = send(request(original).header("If-Match", '"' + change.etag() + '"'));
                if (picture.length != change.length()) {
                    throw new IOException("the length differs");
                }
                send(request(thumbnail).header("x-ms-blob-type", "BlockBlob").PUT(BodyPublishers.ofByteArray(shrink(picture))));
                send(request(original + "&comp=metadata").header("x-ms-meta-thumbnail", "made").PUT(BodyPublishers.noBody()));
            }
            super.onMessage(message, context);
        }

        private static byte[] shrink(byte[] picture) throws IOException {
            Image large = ImageIO.read(new ByteArrayInputStream(picture));
            BufferedImage small = new BufferedImage(8, 8, BufferedImage.TYPE_INT_RGB);
            small.getGraphics().drawImage(large, 0, 0, 8, 8, null);
            ByteArrayOutputStream png = new ByteArrayOutputStream();
            ImageIO.write(small, "png", png);
            return png.toByteArray();
        }

        private static HttpRequest.Builder request(String url) {
            return HttpRequest.newBuilder(URI.create(url));
        }

        private byte[] send(HttpRequest.Builder request) throws IOException, InterruptedException {
            HttpResponse<byte[]> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            if (answer.statusCode() >= 300) {
                throw new IOException("the storage answers " + answer.statusCode());
            }
            return answer.body();
        }
    }
}
