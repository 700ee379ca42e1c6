package io.faultline.testing.image;

import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.awt.image.IndexColorModel;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Reduces screenshots to a shared palette. It neither averages nor dithers, so flat areas keep their exact color.
public final class Palette {
    /// The number of colors. The indexes from this one on are unused.
    static final int SIZE = 96;

    private final int[] sortedColors;
    private final int[] nearestEntry;
    private final int[] entries = new int[256];

    /// Chooses the palette by repeatedly adding the color whose pixels have the largest total error.
    public Palette(List<BufferedImage> images) {
        Map<Integer, Integer> histogram = new HashMap<>();
        images.forEach(image -> count(pixels(image), histogram));
        sortedColors =
                histogram.keySet().stream().mapToInt(Integer::intValue).sorted().toArray();
        nearestEntry = new int[sortedColors.length];
        long[] counts = Arrays.stream(sortedColors)
                .mapToLong(color -> histogram.getOrDefault(color, 0))
                .toArray();
        int[] errors = new int[sortedColors.length];
        Arrays.fill(errors, Integer.MAX_VALUE);
        for (int entry = 0; entry < SIZE; entry++) {
            int worst = 0;
            for (int i = 1; i < errors.length; i++) {
                if (counts[i] * errors[i] > counts[worst] * errors[worst]) {
                    worst = i;
                }
            }
            entries[entry] = sortedColors[worst];
            for (int i = 0; i < errors.length; i++) {
                int error = squaredDistance(sortedColors[i], entries[entry]);
                if (error < errors[i]) {
                    errors[i] = error;
                    nearestEntry[i] = entry;
                }
            }
        }
    }

    /// Returns an indexed copy of one of the images from which the palette was chosen.
    public BufferedImage apply(BufferedImage image) {
        var model = new IndexColorModel(8, entries.length, entries, 0, false, -1, DataBuffer.TYPE_BYTE);
        var indexed = new BufferedImage(image.getWidth(), image.getHeight(), BufferedImage.TYPE_BYTE_INDEXED, model);
        int[] pixels = pixels(image);
        Arrays.setAll(pixels, i -> nearestEntry[Arrays.binarySearch(sortedColors, pixels[i])]);
        indexed.getRaster().setPixels(0, 0, image.getWidth(), image.getHeight(), pixels);
        return indexed;
    }

    private static int[] pixels(BufferedImage image) {
        return image.getRGB(0, 0, image.getWidth(), image.getHeight(), null, 0, image.getWidth());
    }

    private static void count(int[] pixels, Map<Integer, Integer> histogram) {
        int runStart = 0;
        for (int i = 1; i <= pixels.length; i++) {
            if (i == pixels.length || pixels[i] != pixels[runStart]) {
                histogram.merge(pixels[runStart], i - runStart, Integer::sum);
                runStart = i;
            }
        }
    }

    private static int squaredDistance(int first, int second) {
        int sum = 0;
        for (int shift = 0; shift < 24; shift += 8) {
            int difference = ((first >> shift) & 0xff) - ((second >> shift) & 0xff);
            sum += difference * difference;
        }
        return sum;
    }
}
