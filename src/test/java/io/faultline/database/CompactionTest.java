package io.faultline.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.Properties;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

@Tag("long")
class CompactionTest {

    @Test
    void manySmallCommitsLeaveASmallFile() throws IOException, SQLException {
        assertThat(fileSizeAfterCommits(true)).isLessThan(fileSizeAfterCommits(false) / 2);
    }

    private static long fileSizeAfterCommits(boolean compacted) throws IOException, SQLException {
        try (var disk = JimfsPath.windows(100 << 20)) {
            var data = new DataFolder(Files.createDirectory(disk.getPath("C:\\data")));
            // With a retention time, the size would depend on how many commits this machine does in it.
            String url = data.url().replace("RETENTION_TIME=2000", "RETENTION_TIME=0");
            try (var connection = new JdbcConnection(url, new Properties(), "sa", "", false)) {
                var sql = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
                sql.execute("create table note (id int primary key, text varchar(2000))");
                for (int id = 0; id < 2000; id++) {
                    sql.update("insert into note values (?, ?)", id, "x".repeat(1000));
                    if (compacted && id % 100 == 0) {
                        Compaction.step(((SessionLocal) connection.getSession()).getDatabase());
                    }
                }
                assertThat(sql.queryForObject("select sum(length(text)) from note", Long.class))
                        .isEqualTo(2_000_000);
                return Files.size(data.database());
            }
        }
    }
}
