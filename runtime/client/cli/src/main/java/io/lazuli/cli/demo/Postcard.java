package io.lazuli.cli.demo;

import io.lazuli.kernel.files.UncheckedIo;
import java.awt.Color;
import java.awt.GradientPaint;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Path2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.util.random.RandomGenerator;
import javax.imageio.ImageIO;

/** Paints the pictures that visitors bring: a sun above hills. */
final class Postcard {

    private static final int WIDTH_PIXELS = 720;
    private static final int HEIGHT_PIXELS = 540;
    private static final int SUN_PIXELS = 110;
    private static final int HILLS = 4;

    static {
        System.setProperty("java.awt.headless", "true");
    }

    private Postcard() {}

    static byte[] jpeg(RandomGenerator random) {
        BufferedImage image = new BufferedImage(WIDTH_PIXELS, HEIGHT_PIXELS, BufferedImage.TYPE_3BYTE_BGR);
        Graphics2D graphics = image.createGraphics();
        graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        float hue = random.nextFloat(0.45f, 1.05f);
        Color horizon = new Color(0xffe2b8);
        graphics.setPaint(new GradientPaint(0, 0, Color.getHSBColor(hue, 0.4f, 0.9f), 0, HEIGHT_PIXELS * 0.6f, horizon));
        graphics.fillRect(0, 0, WIDTH_PIXELS, HEIGHT_PIXELS);
        graphics.setColor(horizon.brighter());
        graphics.fillOval(random.nextInt(SUN_PIXELS, WIDTH_PIXELS - 2 * SUN_PIXELS), HEIGHT_PIXELS / 4, SUN_PIXELS, SUN_PIXELS);
        for (int hill = 0; hill < HILLS; hill++) {
            graphics.setColor(Color.getHSBColor(hue, 0.3f + 0.1f * hill, 0.75f - 0.16f * hill));
            graphics.fill(hill(HEIGHT_PIXELS * (0.52 + 0.11 * hill), random.nextDouble(-0.4, 0.4) * HEIGHT_PIXELS));
        }
        graphics.dispose();
        ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
        UncheckedIo.run(() -> ImageIO.write(image, "jpeg", jpeg));
        return jpeg.toByteArray();
    }

    private static Path2D hill(double top, double swing) {
        Path2D outline = new Path2D.Double();
        outline.moveTo(0, HEIGHT_PIXELS);
        outline.lineTo(0, top);
        outline.curveTo(WIDTH_PIXELS * 0.3, top - swing, WIDTH_PIXELS * 0.6, top + swing, WIDTH_PIXELS, top);
        outline.lineTo(WIDTH_PIXELS, HEIGHT_PIXELS);
        return outline;
    }
}
