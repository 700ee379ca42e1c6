package io.faultline.database.copy;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/// The content of a table, independent of the order of its rows and of the database that holds it.
///
/// @param sum of the SHA-256 hashes of all rows
record TableChecksum(long rows, BigInteger sum) {
    static TableChecksum of(Table table, Connection database) throws SQLException {
        MessageDigest digest = sha256();
        var total = new AtomicReference<>(new TableChecksum(0, BigInteger.ZERO));
        table.scan(database, table.columns(), values -> {
            for (Object value : values) {
                byte[] bytes = value == null ? new byte[0] : Column.encode(value);
                digest.update(ByteBuffer.allocate(Integer.BYTES)
                        .putInt(value == null ? -1 : bytes.length)
                        .array());
                digest.update(bytes);
            }
            var hash = new BigInteger(1, digest.digest());
            total.updateAndGet(before -> new TableChecksum(before.rows + 1, before.sum.add(hash)));
        });
        return Objects.requireNonNull(total.get());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("Every Java runtime has SHA-256", missing);
        }
    }
}
