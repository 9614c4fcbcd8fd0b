package io.lazuli.samples.guestbook;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Iterator;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** Turns a picture into a small JPEG, in bounded memory. */
final class Thumbnails {

    static final int SIDE_PIXELS = 640;
    /** A file of a few bytes can claim any size, so this is checked before anything is decoded. */
    static final int MAX_SOURCE_SIDE_PIXELS = 4096;

    static {
        System.setProperty("java.awt.headless", "true");
    }

    private Thumbnails() {}

    /** The picture itself is at fault, so another attempt is of no use. */
    static final class BadPictureException extends Exception {

        BadPictureException(Exception cause) {
            super(cause.getMessage(), cause);
        }
    }

    static byte[] of(byte[] picture) throws BadPictureException {
        ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
        try (ImageInputStream in = new MemoryCacheImageInputStream(new ByteArrayInputStream(picture));
                ImageOutputStream out = new MemoryCacheImageOutputStream(jpeg)) {
            ImageIO.write(shrink(decode(in)), "jpeg", out);
        } catch (IOException | RuntimeException e) {
            // Damaged files make the decoders throw unchecked exceptions, too.
            throw new BadPictureException(e);
        }
        return jpeg.toByteArray();
    }

    private static BufferedImage decode(ImageInputStream in) throws IOException {
        Iterator<ImageReader> readers = ImageIO.getImageReaders(in);
        if (!readers.hasNext()) {
            throw new IOException("it is no picture");
        }
        ImageReader reader = readers.next();
        try {
            reader.setInput(in, /* seekForwardOnly= */ true, /* ignoreMetadata= */ true);
            int side = Math.max(reader.getWidth(0), reader.getHeight(0));
            if (side > MAX_SOURCE_SIDE_PIXELS) {
                throw new IOException("a side has " + side + " pixels, more than " + MAX_SOURCE_SIDE_PIXELS);
            }
            // Skips pixels while it reads, down to at most twice the thumbnail's side.
            int step = Math.ceilDiv(side, 2 * SIDE_PIXELS);
            ImageReadParam parameters = reader.getDefaultReadParam();
            parameters.setSourceSubsampling(step, step, 0, 0);
            return reader.read(0, parameters);
        } finally {
            reader.dispose();
        }
    }

    private static BufferedImage shrink(BufferedImage source) {
        int side = Math.max(SIDE_PIXELS, Math.max(source.getWidth(), source.getHeight()));
        int width = Math.ceilDiv(source.getWidth() * SIDE_PIXELS, side);
        int height = Math.ceilDiv(source.getHeight() * SIDE_PIXELS, side);
        BufferedImage small = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = small.createGraphics();
        graphics.setRenderingHint(RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BILINEAR);
        graphics.drawImage(source, 0, 0, width, height, Color.WHITE, null);
        graphics.dispose();
        return small;
    }
}
