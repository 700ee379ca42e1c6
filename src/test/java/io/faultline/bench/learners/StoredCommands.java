package io.faultline.bench.learners;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// Looks up commands in the database of a server that has stopped.
public final class StoredCommands {
    private StoredCommands() {}

    /// Returns how many of the commands are not in their learner's journal, in their order.
    ///
    /// @param commands by the name of the learner
    public static int countMissing(Path data, Map<String, List<String>> commands) {
        JdbcClient sql = JdbcClient.create(new DriverManagerDataSource(
                "jdbc:h2:file:" + data.toAbsolutePath().resolve("faultline") + ";IFEXISTS=TRUE;DB_CLOSE_DELAY=-1",
                "sa",
                ""));
        int missing = 0;
        for (Map.Entry<String, List<String>> learner : commands.entrySet()) {
            List<@Nullable String> stored =
                    sql.sql("""
                            select line from attempt_line
                            join attempt on attempt.id = attempt_id join person on person.id = owner_id
                            where person.name = ? and kind = 'COMMAND' order by attempt_id, seq""").param(learner.getKey()).query(String.class).list();
            int next = 0;
            for (String command : learner.getValue()) {
                // The canonical line may spell out default parameters after the typed ones.
                OptionalInt found = IntStream.range(next, stored.size())
                        .filter(i -> String.valueOf(stored.get(i)).startsWith(command))
                        .findFirst();
                missing += found.isPresent() ? 0 : 1;
                next = found.isPresent() ? found.getAsInt() + 1 : next;
            }
        }
        return missing;
    }
}
