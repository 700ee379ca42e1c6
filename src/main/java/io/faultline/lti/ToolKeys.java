package io.faultline.lti;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import java.text.ParseException;
import java.util.Optional;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The key pair with which Faultline signs its messages. It is generated when it is first needed.
@Component
public final class ToolKeys {

    private static final int KEY_BITS = 2_048;

    private final JdbcClient sql;
    private final PlatformRepository platforms;

    ToolKeys(JdbcClient sql, PlatformRepository platforms) {
        this.sql = sql;
        this.platforms = platforms;
    }

    /// Returns the public key set as JSON; it is empty while no platform is registered.
    public String publicKeySet() {
        return (platforms.findAll().isEmpty()
                        ? new JWKSet()
                        : new JWKSet(signingKey().toPublicJWK()))
                .toString();
    }

    /// Must not be called in a transaction, which losing the race for the first key would end on PostgreSQL.
    RSAKey signingKey() {
        try {
            return RSAKey.parse(load().orElseGet(this::generate));
        } catch (ParseException damaged) {
            throw new IllegalStateException("The key in the table lti_key is not a valid RSA key.", damaged);
        }
    }

    private Optional<String> load() {
        return sql.sql("select jwk from lti_key where id = 1")
                .query(String.class)
                .optional();
    }

    private String generate() {
        try {
            String key = new RSAKeyGenerator(KEY_BITS)
                    .keyUse(KeyUse.SIGNATURE)
                    .algorithm(JWSAlgorithm.RS256)
                    .keyIDFromThumbprint(true)
                    .generate()
                    .toJSONString();
            sql.sql("insert into lti_key (id, jwk) values (1, ?)").param(key).update();
            return key;
        } catch (DuplicateKeyException generatedElsewhere) {
            return load().orElseThrow();
        } catch (JOSEException unsupported) {
            throw new IllegalStateException("This Java runtime cannot generate an RSA key.", unsupported);
        }
    }
}
