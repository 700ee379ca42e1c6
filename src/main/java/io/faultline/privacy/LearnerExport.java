package io.faultline.privacy;

import java.io.ByteArrayInputStream;
import java.io.InputStream;

/// A zip file with a learner's data.
public final class LearnerExport {

    private final String fileName;
    private final byte[] content;

    LearnerExport(String fileName, byte[] content) {
        this.fileName = fileName;
        this.content = content;
    }

    public String fileName() {
        return fileName;
    }

    public InputStream open() {
        return new ByteArrayInputStream(content);
    }

    public int size() {
        return content.length;
    }
}
