package io.faultline.journeys;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ReducedMotion;
import com.microsoft.playwright.options.ScreenshotAnimations;
import io.faultline.testing.image.Palette;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import org.jspecify.annotations.NullMarked;

/// Opens pages and takes their screenshots for [Screens].
@NullMarked
final class ScreenCapture {
    static final Path FOLDER = Path.of("src/docs/screens");

    private ScreenCapture() {}

    /// Opens an address with cookies of its own, at a pixel density that stays sharp when a picture is scaled.
    static Page open(String url) {
        Page page = Chromium.shared()
                .newContext(new Browser.NewContextOptions()
                        .setViewportSize(1280, 720)
                        .setDeviceScaleFactor(1.25)
                        .setLocale("en-US")
                        .setReducedMotion(ReducedMotion.REDUCE))
                .newPage();
        page.setDefaultTimeout(60_000);
        page.navigate(url);
        return page;
    }

    /// Returns the visible part of a page, without hover effects.
    static BufferedImage take(Page page) throws IOException {
        page.mouse().move(0, 0);
        byte[] png = page.screenshot(new Page.ScreenshotOptions().setAnimations(ScreenshotAnimations.DISABLED));
        return ImageIO.read(new ByteArrayInputStream(png));
    }

    static void save(Page page, String name) throws IOException {
        BufferedImage image = take(page);
        ImageWriter writer = ImageIO.getImageWritersByFormatName("png").next();
        ImageWriteParam options = writer.getDefaultWriteParam();
        options.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
        options.setCompressionQuality(0); // the smallest file; PNG is lossless at every level
        try (var bytes = Files.newOutputStream(FOLDER.resolve(name));
                var output = new MemoryCacheImageOutputStream(bytes)) {
            writer.setOutput(output);
            writer.write(null, new IIOImage(new Palette(List.of(image)).apply(image), null, null), options);
        } finally {
            writer.dispose();
        }
    }
}
