package io.faultline.testing.image;

import java.awt.image.BufferedImage;
import java.awt.image.DataBufferByte;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.metadata.IIOMetadata;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/// A looping GIF in which each frame stores only the pixels that have changed.
public final class AnimatedGif {
    private static final String FORMAT = "javax_imageio_gif_image_1.0";
    private static final byte TRANSPARENT = Palette.SIZE;

    private final List<Frame> frames = new ArrayList<>();

    private record Frame(BufferedImage image, Duration duration) {}

    /// Adds a frame. All frames must have the same size.
    public void add(BufferedImage image, Duration duration) {
        frames.add(new Frame(image, duration));
    }

    public void write(Path file) throws IOException {
        var palette = new Palette(frames.stream().map(Frame::image).toList());
        BufferedImage first = frames.getFirst().image();
        byte[] shown = new byte[first.getWidth() * first.getHeight()];
        Arrays.fill(shown, TRANSPARENT);
        ImageWriter writer = ImageIO.getImageWritersByFormatName("gif").next();
        ImageWriteParam options = writer.getDefaultWriteParam();
        options.setProgressiveMode(ImageWriteParam.MODE_DISABLED);
        try (var bytes = Files.newOutputStream(file);
                var output = new MemoryCacheImageOutputStream(bytes)) {
            writer.setOutput(output);
            writer.prepareWriteSequence(null);
            for (int i = 0; i < frames.size(); i++) {
                BufferedImage image = palette.apply(frames.get(i).image());
                clearUnchangedPixels(image, shown);
                IIOMetadata metadata = writer.getDefaultImageMetadata(new ImageTypeSpecifier(image), options);
                metadata.mergeTree(FORMAT, extensions(frames.get(i).duration(), i == 0));
                writer.writeToSequence(new IIOImage(image, null, metadata), options);
            }
            writer.endWriteSequence();
        } finally {
            writer.dispose();
        }
    }

    /// Makes the pixels that are already shown transparent, and copies the others to `shown`.
    private static void clearUnchangedPixels(BufferedImage image, byte[] shown) {
        byte[] pixels = ((DataBufferByte) image.getRaster().getDataBuffer()).getData();
        for (int i = 0; i < pixels.length; i++) {
            if (pixels[i] == shown[i]) {
                pixels[i] = TRANSPARENT;
            } else {
                shown[i] = pixels[i];
            }
        }
    }

    private static IIOMetadataNode extensions(Duration duration, boolean firstFrame) {
        var control = new IIOMetadataNode("GraphicControlExtension");
        control.setAttribute("disposalMethod", "doNotDispose");
        control.setAttribute("userInputFlag", "FALSE");
        control.setAttribute("transparentColorFlag", "TRUE");
        control.setAttribute("transparentColorIndex", Byte.toString(TRANSPARENT));
        control.setAttribute("delayTime", Long.toString(duration.toMillis() / 10));
        var root = new IIOMetadataNode(FORMAT);
        root.appendChild(control);
        if (firstFrame) {
            var loop = new IIOMetadataNode("ApplicationExtension");
            loop.setAttribute("applicationID", "NETSCAPE");
            loop.setAttribute("authenticationCode", "2.0");
            loop.setUserObject(new byte[] {1, 0, 0}); // a loop count of 0 repeats without end
            root.appendChild(new IIOMetadataNode("ApplicationExtensions")).appendChild(loop);
        }
        return root;
    }
}
