package io.faultline.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.h2.store.fs.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Cuts the power at every write while H2 reuses the space of old commits.
@Tag("long")
class SpaceReuseTest {
    private static final String RECOVERED = "memFS:/space-reuse-recovered";

    private record Cut(CutDisk.Moment moment, int acknowledged) {}

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void everyAcknowledgedCommitSurvives(int seed) throws IOException, SQLException {
        List<Cut> cuts = cutsOfSixtyCommits(seed);

        assertThat(cuts).hasSizeGreaterThan(120);
        for (int number = 0; number < cuts.size(); number++) {
            Cut cut = cuts.get(number);
            cut.moment().leave(new Random(number), RECOVERED);
            try {
                assertThat(lastCommit()).as("cut %d", number).isGreaterThanOrEqualTo(cut.acknowledged());
            } finally {
                FileUtils.deleteRecursive(RECOVERED, true);
            }
        }
    }

    private static List<Cut> cutsOfSixtyCommits(int seed) throws SQLException {
        var cuts = new ArrayList<Cut>();
        var acknowledged = new AtomicInteger();
        var random = new Random(seed);
        CutDisk.register(() -> {
            if (acknowledged.get() > 0) {
                cuts.add(new Cut(CutDisk.now(), acknowledged.get()));
            }
        });
        String folder = "memFS:/space-reuse";
        String url = DataFolder.url("cut:" + folder).replaceAll("RETENTION_TIME=\\d+", "RETENTION_TIME=0");
        try (Connection connection = DriverManager.getConnection(url, "sa", "");
                Statement sql = connection.createStatement()) {
            sql.execute("create table t(id int primary key, n int, v varchar)");
            for (int commit = 1; commit <= 60; commit++) {
                sql.execute("merge into t values(" + random.nextInt(4) + "," + commit + ",repeat('x',"
                        + random.nextInt(20_000) + "))");
                acknowledged.set(commit);
            }
        } finally {
            CutDisk.register(() -> {});
            FileUtils.deleteRecursive(folder, true);
        }
        return cuts;
    }

    private static int lastCommit() throws SQLException {
        try (Connection connection = DriverManager.getConnection(DataFolder.url(RECOVERED), "sa", "");
                Statement sql = connection.createStatement();
                ResultSet result = sql.executeQuery("select max(n) from t")) {
            return result.next() ? result.getInt(1) : 0;
        }
    }
}
