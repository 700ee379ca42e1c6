package io.faultline.testing;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/// RSA keys that the tests of a JVM share, because generating one takes seconds without the optimizing compiler.
@NullMarked
public enum TestRsaKeys {
    /// The key with which a platform or an identity provider signs.
    ISSUER,
    /// Any other party's key.
    OTHER;

    private static final Map<TestRsaKeys, RSAKey> KEYS = new ConcurrentHashMap<>();

    public RSAKey withId(String id) {
        return new RSAKey.Builder(KEYS.computeIfAbsent(this, _ -> generate()))
                .keyID(id)
                .build();
    }

    private static RSAKey generate() {
        try {
            return new RSAKeyGenerator(2_048).generate();
        } catch (JOSEException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
