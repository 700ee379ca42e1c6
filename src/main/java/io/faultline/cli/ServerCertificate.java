package io.faultline.cli;

import static io.faultline.cli.HttpsOptions.CERTIFICATE;
import static io.faultline.cli.OptionInput.problem;

import io.faultline.upkeep.RenewableCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslStoreBundle;

/// A private key with its certificate, followed by the certificates of the issuers.
record ServerCertificate(Path file, PrivateKey key, List<X509Certificate> chain) {
    private static final String ALIAS = "server";
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// Finds the key's certificate and its issuers among certificates in any order.
    static ServerCertificate of(Path file, PrivateKey key, List<X509Certificate> certificates) {
        var chain = new ArrayList<X509Certificate>();
        Optional<X509Certificate> next = certificates.stream()
                .filter(certificate -> matches(key, certificate))
                .findFirst();
        while (next.isPresent()) {
            chain.add(next.get());
            next = certificates.stream()
                    .filter(issuer -> !chain.contains(issuer)
                            && issuer.getSubjectX500Principal()
                                    .equals(chain.getLast().getIssuerX500Principal()))
                    .findFirst();
        }
        if (chain.isEmpty()) {
            throw problem(
                    CERTIFICATE,
                    "The private key does not match the certificate in '" + file + "'.",
                    "Use the RSA or EC key with which this certificate was requested.");
        }
        return new ServerCertificate(file, key, List.copyOf(chain));
    }

    /// Checks the dates of the server's own certificate. For an expired issuer, a browser may know another path.
    void requireValidAt(Instant now) {
        Instant start = chain.getFirst().getNotBefore().toInstant();
        Instant end = chain.getFirst().getNotAfter().toInstant();
        if (now.isAfter(end)) {
            throw problem(
                    CERTIFICATE,
                    "The certificate in '" + file + "' expired on " + TIME.format(end) + ".",
                    "Renew it, or check this computer's clock.");
        }
        if (now.isBefore(start)) {
            throw problem(
                    CERTIFICATE,
                    "The certificate in '" + file + "' is not valid until " + TIME.format(start) + ".",
                    "Use the previous certificate until then, or check this computer's clock.");
        }
    }

    /// Returns the name for links to a server that listens on `host`; nothing if no other computer can reach it, or if
    /// the certificate has only wildcard names.
    Optional<String> hostName(String host) {
        try {
            if (InetAddress.getByName(host).isLoopbackAddress()) {
                return Optional.empty();
            }
            List<String> names = names().stream()
                    .filter(name -> name.matches("(?!localhost$|127\\.)[A-Za-z0-9.-]+"))
                    .toList();
            return names.stream()
                    .filter(host::equalsIgnoreCase)
                    .findFirst()
                    .or(() -> names.stream().findFirst());
        } catch (UnknownHostException _) {
            return Optional.empty();
        }
    }

    /// Refuses the certificate of another server, which would lock out every browser.
    void requireNameOf(ServerCertificate previous) {
        List<String> before = previous.names();
        if (!before.isEmpty()
                && names().stream()
                        .noneMatch(name -> before.stream().anyMatch(old -> covers(name, old) || covers(old, name)))) {
            throw problem(
                    CERTIFICATE,
                    "The certificate in '" + file + "' is not for " + String.join(" or ", before) + ".",
                    "Use this server's certificate, or restart the server if its name has changed.");
        }
    }

    RenewableCertificate.Loaded load() {
        return new RenewableCertificate.Loaded(
                toBundle(), chain.getFirst().getNotAfter().toInstant());
    }

    private static boolean covers(String pattern, String name) {
        return pattern.equalsIgnoreCase(name) || pattern.equalsIgnoreCase(name.replaceFirst("^[^.]+", "*"));
    }

    private List<String> names() {
        try {
            var alternatives = chain.getFirst().getSubjectAlternativeNames();
            if (alternatives == null) {
                return List.of();
            }
            return Stream.of(DNS_NAME, IP_ADDRESS)
                    .flatMap(type -> alternatives.stream().filter(name -> type.equals(name.getFirst())))
                    .map(name -> String.valueOf(name.get(1)))
                    .toList();
        } catch (CertificateParsingException _) {
            return List.of();
        }
    }

    private SslBundle toBundle() {
        try {
            // The store exists only in memory, so its password protects nothing.
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry(ALIAS, key, ALIAS.toCharArray(), chain.toArray(X509Certificate[]::new));
            return SslBundle.of(SslStoreBundle.of(store, ALIAS, null), SslBundleKey.of(ALIAS, ALIAS));
        } catch (IOException | GeneralSecurityException failure) {
            throw new IllegalStateException("Cannot load the certificate in " + file, failure);
        }
    }

    private static boolean matches(PrivateKey key, X509Certificate certificate) {
        try {
            var signature = Signature.getInstance(
                    switch (key.getAlgorithm()) {
                        case "RSA" -> "SHA256withRSA";
                        case "EC" -> "SHA256withECDSA";
                        default -> key.getAlgorithm();
                    });
            signature.initSign(key);
            signature.update(certificate.getEncoded());
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(certificate.getEncoded());
            return signature.verify(signed);
        } catch (GeneralSecurityException _) {
            return false;
        }
    }
}
