package io.faultline.upkeep;

import io.faultline.database.DiskErrors;
import io.faultline.source.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundleRegistry;

/// Gives a renewed HTTPS certificate to the web server, and warns before the one in use expires.
///
/// It compares the content of the files. File events would miss a changed symbolic link or network share, and a
/// certificate that becomes valid later.
public final class CertificateMonitor {
    static final Duration INTERVAL = Duration.ofSeconds(30);

    private static final Duration WARNING_PERIOD = Duration.ofDays(30);
    private static final Logger LOG = LoggerFactory.getLogger(CertificateMonitor.class);

    private final RenewableCertificate certificate;
    private final SslBundleRegistry bundles;
    private final InstantSource clock;
    private volatile Optional<String> refusal = Optional.empty();
    private boolean previousCheckFailed;
    private Instant nextReminder = Instant.MIN;

    public CertificateMonitor(RenewableCertificate certificate, SslBundleRegistry bundles, InstantSource clock) {
        this.certificate = certificate;
        this.bundles = bundles;
        this.clock = clock;
    }

    /// Loads changed files, and logs an approaching expiry once a day.
    public synchronized void check() {
        try {
            if (certificate.renew(bundle -> bundles.updateBundle(RenewableCertificate.BUNDLE_NAME, bundle))) {
                LOG.info("Loaded the new HTTPS certificate. It is valid until {}.", ServerWarnings.format(expiry()));
                nextReminder = Instant.MIN;
            }
            refusal = Optional.empty();
            previousCheckFailed = false;
        } catch (ProblemException invalid) {
            refuse(invalid.problems().getFirst().message() + " "
                    + invalid.problems().getFirst().maybe());
        } catch (RuntimeException failure) {
            refuse(DiskErrors.describe(failure) + ".");
        }
        if (!clock.instant().isBefore(nextReminder)) {
            expiryText().ifPresent(text -> {
                LOG.warn("The HTTPS certificate {}. Replace its file with a renewed one; no restart is needed.", text);
                nextReminder = clock.instant().plus(Duration.ofDays(1));
            });
        }
    }

    /// Returns one message for each current problem.
    public List<String> warnings() {
        var warnings = new ArrayList<String>();
        expiryText()
                .ifPresent(text -> warnings.add("The server's HTTPS certificate " + text
                        + ". Browsers refuse an expired certificate. Renewing it needs no restart."));
        refusal.ifPresent(reason ->
                warnings.add("The new HTTPS certificate was not loaded, so the previous one stays in use. " + reason));
        return warnings;
    }

    Instant expiry() {
        return certificate.current().expiry();
    }

    boolean hasRefusedFiles() {
        return refusal.isPresent();
    }

    /// A single failure is not reported, because a renewal may be between its certificate and its key.
    private void refuse(String reason) {
        if (previousCheckFailed && !refusal.equals(Optional.of(reason))) {
            refusal = Optional.of(reason);
            LOG.warn("The new HTTPS certificate was not loaded, so the previous one stays in use. {}", reason);
        }
        previousCheckFailed = true;
    }

    private Optional<String> expiryText() {
        Instant end = expiry();
        Duration left = Duration.between(clock.instant(), end);
        return left.compareTo(WARNING_PERIOD) > 0
                ? Optional.empty()
                : Optional.of((left.isNegative() ? "expired on " : "expires on ") + ServerWarnings.format(end));
    }
}
