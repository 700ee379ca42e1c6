package io.faultline;

import static io.faultline.upkeep.RenewableCertificate.BUNDLE_NAME;

import io.faultline.upkeep.RenewableCertificate;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.autoconfigure.ssl.SslBundleRegistrar;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.context.support.GenericApplicationContext;

/// The certificate of the server. It is kept in memory, so the restart after a restore does not need its files.
///
/// @param hostName the name under which other computers can verify the certificate, if it has one
@NullMarked
public record HttpsSettings(RenewableCertificate certificate, Optional<String> hostName) {
    /// Returns the certificate in use.
    public SslBundle bundle() {
        return certificate.current().bundle();
    }

    void registerWith(GenericApplicationContext context) {
        SslBundleRegistrar registrar = registry -> registry.registerBundle(BUNDLE_NAME, bundle());
        context.registerBean(SslBundleRegistrar.class, () -> registrar);
        context.registerBean(RenewableCertificate.class, () -> certificate);
    }

    Stream<String> arguments() {
        return Stream.of("--server.ssl.bundle=" + BUNDLE_NAME, "--faultline.certificate-name=" + hostName.orElse(""));
    }
}
