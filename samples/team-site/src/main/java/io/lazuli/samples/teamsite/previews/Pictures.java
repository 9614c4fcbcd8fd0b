package io.lazuli.samples.teamsite.previews;

import io.lazuli.samples.teamsite.base.Formats;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.FileImageInputStream;
import javax.imageio.stream.ImageInputStream;
import net.coobird.thumbnailator.Thumbnails;
import net.coobird.thumbnailator.util.exif.ExifFilterUtils;
import net.coobird.thumbnailator.util.exif.ExifUtils;
import net.coobird.thumbnailator.util.exif.Orientation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes thumbnails. They stand upright, and have none of the original's metadata. */
final class Pictures {

    static final int THUMBNAIL_PIXELS = 480;

    private static final Logger LOG = LoggerFactory.getLogger(Pictures.class);
    private static final long MAX_PIXELS = 120_000_000;
    private static final double QUALITY = 0.82;
    private static final int JPEG_START = 0xFFD8;
    private static final int FIRST_APPLICATION_SEGMENT = 0xFFE0;
    private static final int EXIF_SEGMENT = 0xFFE1;

    private Pictures() {}

    static byte[] thumbnail(Path file) throws IOException {
        try (ImageInputStream in = new FileImageInputStream(file.toFile())) {
            Optional<Orientation> orientation = orientation(in);
            in.seek(0);
            BufferedImage picture = decode(in);
            int pixels = Math.min(THUMBNAIL_PIXELS, Math.max(picture.getWidth(), picture.getHeight()));
            BufferedImage small = onWhite(Thumbnails.of(picture).size(pixels, pixels).imageType(BufferedImage.TYPE_INT_ARGB)
                    .asBufferedImage());
            return jpeg(orientation.filter(turn -> turn != Orientation.TOP_LEFT)
                    .map(turn -> ExifFilterUtils.getFilterForOrientation(turn).apply(small)).orElse(small));
        }
    }

    /** Leaves out rows and columns while it reads, so that a large picture needs little memory. */
    private static BufferedImage decode(ImageInputStream in) throws IOException {
        Iterator<ImageReader> readers = ImageIO.getImageReaders(in);
        if (!readers.hasNext()) {
            throw new IOException("no reader knows its format");
        }
        ImageReader reader = readers.next();
        try {
            reader.setInput(in, true, true);
            if ((long) reader.getWidth(0) * reader.getHeight(0) > MAX_PIXELS) {
                throw new Unreadable("it has more than " + Formats.count(MAX_PIXELS) + " pixels");
            }
            int step = Math.max(1, Math.max(reader.getWidth(0), reader.getHeight(0)) / (3 * THUMBNAIL_PIXELS));
            ImageReadParam sparse = reader.getDefaultReadParam();
            sparse.setSourceSubsampling(step, step, 0, 0);
            return reader.read(0, sparse);
        } finally {
            reader.dispose();
        }
    }

    /** Walks the segments itself, since the JDK refuses the metadata of many cameras. */
    private static Optional<Orientation> orientation(ImageInputStream in) throws IOException {
        if (in.readUnsignedShort() == JPEG_START) {
            for (int segment = in.readUnsignedShort(); segment >= FIRST_APPLICATION_SEGMENT; segment = in.readUnsignedShort()) {
                byte[] content = new byte[Math.max(0, in.readUnsignedShort() - Short.BYTES)];
                in.readFully(content);
                if (segment == EXIF_SEGMENT && new String(content, StandardCharsets.ISO_8859_1).startsWith("Exif")) {
                    return orientationIn(content);
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<Orientation> orientationIn(byte[] exif) {
        try {
            return Optional.ofNullable(ExifUtils.getOrientationFromExif(exif));
        } catch (RuntimeException e) {
            LOG.info("The EXIF data of a picture is damaged: {}", e.toString());
            return Optional.empty();
        }
    }

    /** A JPEG has no transparency. */
    private static BufferedImage onWhite(BufferedImage picture) {
        BufferedImage opaque = new BufferedImage(picture.getWidth(), picture.getHeight(), BufferedImage.TYPE_INT_RGB);
        Graphics2D canvas = opaque.createGraphics();
        canvas.drawImage(picture, 0, 0, Color.WHITE, null);
        canvas.dispose();
        return opaque;
    }

    static byte[] jpeg(BufferedImage picture) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Thumbnails.of(picture).scale(1).outputFormat("jpg").outputQuality(QUALITY).toOutputStream(bytes);
        return bytes.toByteArray();
    }
}
