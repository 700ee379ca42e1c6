package io.faultline.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

@Tag("long")
class CompactionTest {

    @Test
    void manySmallCommitsLeaveASmallFile() throws IOException {
        assertThat(fileSizeAfterCommits(true)).isLessThan(fileSizeAfterCommits(false) / 2);
    }

    private static long fileSizeAfterCommits(boolean compacted) throws IOException {
        try (var disk = JimfsPath.windows(100 << 20)) {
            var data = new DataFolder(disk.getPath("C:\\data"));
            try (var source = RecoveringDataSource.open(data)) {
                var sql = new JdbcTemplate(source);
                // Otherwise the size would depend on how many commits this machine does in two seconds.
                sql.execute("set retention_time 0");
                sql.execute("create table note (id int primary key, text varchar(2000))");
                for (int id = 0; id < 2000; id++) {
                    sql.update("insert into note values (?, ?)", id, "x".repeat(1000));
                    if (compacted) {
                        source.compact();
                    }
                }
                assertThat(sql.queryForObject("select sum(length(text)) from note", Long.class))
                        .isEqualTo(2_000_000);
                return Files.size(data.database());
            }
        }
    }
}
