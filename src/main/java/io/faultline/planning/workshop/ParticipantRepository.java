package io.faultline.planning.workshop;

import io.faultline.planning.workshop.Workshop.Participant;
import io.faultline.planning.workshop.Workshop.Position;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The participants of workshops and their positions. It checks no rights and hides nothing.
final class ParticipantRepository {

    private final JdbcClient sql;

    ParticipantRepository(JdbcClient sql) {
        this.sql = sql;
    }

    /// Returns the participants in the order in which they joined.
    List<Participant> list(WorkshopId workshop, BrowserToken viewer) {
        String hash = viewer.hash();
        return sql.sql("""
                        select id, name, token_hash, design, design_key, reason, position_revision from workshop_participant
                        where workshop_id = ? order by id""")
                .param(workshop.value())
                .query((row, _) -> {
                    String token = row.getString("token_hash");
                    String design = row.getString("design");
                    return new Participant(
                            row.getLong("id"),
                            row.getString("name"),
                            hash.equals(token),
                            token != null,
                            design != null,
                            design == null
                                    ? Optional.empty()
                                    : Optional.of(new Position(
                                            design,
                                            Objects.requireNonNullElse(row.getString("design_key"), ""),
                                            row.getString("reason"),
                                            row.getInt("position_revision"))));
                })
                .list();
    }

    void add(WorkshopId workshop, String name, BrowserToken token) {
        sql.sql("insert into workshop_participant (workshop_id, name, token_hash) values (?, ?, ?)")
                .params(workshop.value(), name, token.hash())
                .update();
    }

    /// Returns whether the browser is a participant.
    boolean savePosition(WorkshopId workshop, BrowserToken token, Position position) {
        return sql.sql("""
                                update workshop_participant set design = ?, design_key = ?, reason = ?, position_revision = ?
                                where workshop_id = ? and token_hash = ?""")
                        .params(
                                position.design(),
                                position.designKey(),
                                position.reason(),
                                position.revision(),
                                workshop.value(),
                                token.hash())
                        .update()
                > 0;
    }

    void clearPositions(WorkshopId workshop) {
        sql.sql("""
                        update workshop_participant set design = null, design_key = null, reason = null, position_revision = null
                        where workshop_id = ?""").param(workshop.value()).update();
    }

    void revokeAll(WorkshopId workshop) {
        sql.sql("update workshop_participant set token_hash = null where workshop_id = ?")
                .param(workshop.value())
                .update();
    }

    void delete(WorkshopId workshop, long participant) {
        sql.sql("delete from workshop_participant where workshop_id = ? and id = ?")
                .params(workshop.value(), participant)
                .update();
    }
}
