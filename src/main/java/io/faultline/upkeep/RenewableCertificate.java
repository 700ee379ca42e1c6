package io.faultline.upkeep;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.boot.ssl.SslBundle;

/// The HTTPS certificate in use, and the files from which it is renewed. It outlasts the application context, which
/// `restore` replaces.
public final class RenewableCertificate {
    public static final String BUNDLE_NAME = "faultline";

    /// A certificate that has passed all checks.
    public record Loaded(SslBundle bundle, Instant expiry) {}

    private final Supplier<List<ByteBuffer>> files;
    private final Supplier<Loaded> loader;
    private List<ByteBuffer> loadedContent;
    private volatile Loaded current;

    /// Starts with a certificate that is already loaded. Both suppliers report a failure as a `ProblemException`.
    ///
    /// @param content what `files` returned before `first` was read, so that no change is missed
    public RenewableCertificate(
            Loaded first, List<ByteBuffer> content, Supplier<List<ByteBuffer>> files, Supplier<Loaded> loader) {
        this.current = first;
        this.loadedContent = content;
        this.files = files;
        this.loader = loader;
    }

    public Loaded current() {
        return current;
    }

    /// Installs the certificate if its files have changed, and returns whether they have. A failure changes nothing.
    synchronized boolean renew(Consumer<SslBundle> installer) {
        List<ByteBuffer> content = files.get();
        if (content.equals(loadedContent)) {
            return false;
        }
        Loaded renewed = loader.get();
        installer.accept(renewed.bundle());
        current = renewed;
        loadedContent = content;
        return true;
    }
}
