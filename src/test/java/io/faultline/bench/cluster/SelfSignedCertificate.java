package io.faultline.bench.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// A certificate for 127.0.0.1 that is valid for one day.
final class SelfSignedCertificate {
    private static final String ALIAS = "proxy";
    private static final String PASSWORD = "temporary";

    private SelfSignedCertificate() {}

    /// Writes a new certificate with its key for HAProxy, and makes it the only one that this process trusts.
    static Path createAndTrust(Path folder) throws IOException, GeneralSecurityException {
        Path store = folder.resolve("proxy.p12");
        Commands.run(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keystore",
                store.toString(),
                "-storepass",
                PASSWORD,
                "-alias",
                ALIAS,
                "-groupname",
                "secp256r1",
                "-keyalg",
                "EC",
                "-validity",
                "1",
                "-dname",
                "CN=Faultline benchmark",
                "-ext",
                "san=ip:127.0.0.1"));
        KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
        var trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trusted.init(keys);
        var context = SSLContext.getInstance("TLS");
        context.init(null, trusted.getTrustManagers(), null);
        SSLContext.setDefault(context);
        return Files.writeString(
                folder.resolve("proxy.pem"),
                pem("CERTIFICATE", keys.getCertificate(ALIAS).getEncoded())
                        + pem(
                                "PRIVATE KEY",
                                keys.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded()));
    }

    private static String pem(String label, byte[] content) {
        String encoded = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(content);
        return "-----BEGIN " + label + "-----\n" + encoded + "\n-----END " + label + "-----\n";
    }
}
