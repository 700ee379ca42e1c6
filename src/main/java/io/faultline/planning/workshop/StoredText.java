package io.faultline.planning.workshop;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/// Compresses large texts for a column that H2 and PostgreSQL both have.
final class StoredText {

    private static final int LONGEST = 10_000_000;

    private StoredText() {}

    static String pack(String text) {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new GZIPOutputStream(bytes)) {
            zip.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        String packed = Base64.getEncoder().encodeToString(bytes.toByteArray());
        if (packed.length() > LONGEST) {
            throw new WorkshopRefusedException("The data is too large to store. Import one cluster at a time.");
        }
        return packed;
    }

    static String unpack(String packed) {
        try (var zip =
                new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(packed)))) {
            return new String(zip.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException damaged) {
            throw new UncheckedIOException(damaged);
        }
    }
}
