package io.faultline.cli;

import static io.faultline.cli.HttpsOptions.CERTIFICATE;
import static io.faultline.cli.HttpsOptions.KEY;
import static io.faultline.cli.OptionInput.problem;

import io.faultline.database.DiskErrors;
import io.faultline.source.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.pem.PemContent;

/// Reads certificates and private keys. The content of a file determines its format, not the extension.
final class CertificateReader {

    private CertificateReader() {}

    /// Reads a PFX file, or certificates with a PEM key in the same or another file.
    ///
    /// @param password empty if there is none
    static ServerCertificate read(Path file, @Nullable Path keyFile, String password) {
        byte[] content = OptionInput.read(CERTIFICATE, file);
        List<X509Certificate> certificates = certificates(content);
        if (certificates.isEmpty()) {
            ServerCertificate pfx = readPfx(file, content, password);
            if (keyFile != null) {
                throw problem(KEY, "'" + file + "' is a PFX file and has its own key.", "Remove " + KEY + ".");
            }
            return pfx;
        }
        // The parser skips an unfinished block, and browsers would then lack an intermediate certificate.
        String text = pemText(content);
        if (text.lastIndexOf("-----BEGIN") > text.lastIndexOf("-----END")) {
            throw problem(CERTIFICATE, "'" + file + "' is incomplete.", "Copy the whole file again.");
        }
        PrivateKey key = keyFile == null ? readKey(CERTIFICATE, file, password) : readKey(KEY, keyFile, password);
        return ServerCertificate.of(file, key, certificates);
    }

    /// Returns the certificates in PEM, DER or PKCS #7 content, and none for any other content.
    static List<X509Certificate> certificates(byte[] content) {
        String text = pemText(content);
        try {
            if (text.contains("BEGIN CERTIFICATE-")) {
                return Objects.requireNonNull(PemContent.of(text)).getCertificates();
            }
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(content))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException | IllegalStateException | IllegalArgumentException _) {
            return List.of();
        }
    }

    private static ServerCertificate readPfx(Path file, byte[] content, String password) {
        try {
            var store = KeyStore.getInstance("PKCS12");
            store.load(new ByteArrayInputStream(content), password.toCharArray());
            var found = new ArrayList<ServerCertificate>();
            for (String alias : Collections.list(store.aliases())) {
                Certificate[] chain = store.getCertificateChain(alias);
                if (chain != null && store.getKey(alias, password.toCharArray()) instanceof PrivateKey key) {
                    found.add(ServerCertificate.of(
                            file,
                            key,
                            Stream.of(chain).map(X509Certificate.class::cast).toList()));
                }
            }
            if (found.size() != 1) {
                throw problem(
                        CERTIFICATE,
                        "'" + file + "' contains " + (found.isEmpty() ? "no private key." : "several private keys."),
                        "Export one certificate, and select \"Yes, export the private key\".");
            }
            return found.getFirst();
        } catch (IOException | GeneralSecurityException failure) {
            throw DiskErrors.causes(failure).stream().anyMatch(UnrecoverableKeyException.class::isInstance)
                    ? wrongPassword(CERTIFICATE, file, password)
                    : problem(
                            CERTIFICATE,
                            "'" + file + "' contains no readable certificate.",
                            "Specify a PFX (PKCS #12) file, or a PEM file with BEGIN CERTIFICATE.");
        }
    }

    private static PrivateKey readKey(String option, Path file, String password) {
        String text = pemText(OptionInput.read(option, file));
        if (!text.contains("PRIVATE KEY-")) {
            throw problem(
                    option,
                    "'" + file + "' contains no private key.",
                    "Specify the PEM file of the key with " + KEY + ", or use a PFX file that includes the key.");
        }
        try {
            PemContent pem = Objects.requireNonNull(PemContent.of(text));
            return Objects.requireNonNull(
                    text.contains("BEGIN ENCRYPTED") ? pem.getPrivateKey(password) : pem.getPrivateKey());
        } catch (IllegalStateException | IllegalArgumentException _) {
            throw text.contains("BEGIN ENCRYPTED")
                    ? wrongPassword(option, file, password)
                    : problem(
                            option,
                            "The private key in '" + file + "' is damaged or has an unsupported format.",
                            "Convert it with: openssl pkcs8 -topk8 -in OLD.key -out NEW.key");
        }
    }

    /// PEM is ASCII, so dropping all other bytes also reads UTF-16 and removes a byte order mark.
    private static String pemText(byte[] content) {
        return new String(content, StandardCharsets.ISO_8859_1).replaceAll("[^\\x01-\\x7F]", "");
    }

    private static ProblemException wrongPassword(String option, Path file, String password) {
        // Java reports some valid files with older ciphers exactly like a wrong password.
        return problem(
                option,
                "The password for '" + file + "' is " + (password.isEmpty() ? "missing." : "wrong."),
                password.isEmpty()
                        ? HttpsOptions.PASSWORD_HINT
                        : "Correct it. If it is right, export the file again with AES-256 encryption.");
    }
}
