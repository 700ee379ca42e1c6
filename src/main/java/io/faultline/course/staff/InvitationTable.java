package io.faultline.course.staff;

import io.faultline.account.person.PersonId;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.StaffRole;
import io.faultline.kernel.Sha256;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The table `staff_invitation`. Queries return only the invitations that can still be accepted.
@Component
public final class InvitationTable {

    private static final String VALID = """
            select i.id, i.class_id, c.name, i.role, i.recipient, i.expires_at
            from staff_invitation i join course_class c on c.id = i.class_id
            where i.expires_at > ? and c.deleted_at is null
            """;

    private final JdbcClient sql;
    private final InstantSource clock;

    InvitationTable(JdbcClient sql, InstantSource clock) {
        this.sql = sql;
        this.clock = clock;
    }

    public void add(ClassId classId, StaffRole role, String recipient, String secret, PersonId invitedBy) {
        sql.sql("delete from staff_invitation where expires_at <= ?")
                .param(now())
                .update();
        sql.sql("""
                insert into staff_invitation (class_id, role, recipient, token_hash, invited_by, expires_at)
                values (?, ?, ?, ?, ?, ?)""")
                .params(classId.value(), role.name(), recipient, hash(secret), invitedBy.value())
                .param(now().plus(StaffInvitation.VALIDITY))
                .update();
    }

    public List<StaffInvitation> findByClass(ClassId classId) {
        return sql.sql(VALID + "and i.class_id = ? order by i.id")
                .params(now(), classId.value())
                .query(InvitationTable::invitation)
                .list();
    }

    public Optional<StaffInvitation> findBySecret(String secret) {
        return sql.sql(VALID + "and i.token_hash = ?")
                .params(now(), hash(secret))
                .query(InvitationTable::invitation)
                .optional();
    }

    /// Deletes an invitation, and returns whether it was still there.
    public boolean delete(long id) {
        return sql.sql("delete from staff_invitation where id = ?").param(id).update() > 0;
    }

    /// Deletes the invitations of somebody who is no longer an owner of the class.
    public void deleteIssuedBy(ClassId classId, PersonId person) {
        sql.sql("delete from staff_invitation where class_id = ? and invited_by = ?")
                .params(classId.value(), person.value())
                .update();
    }

    private OffsetDateTime now() {
        return clock.instant().atOffset(ZoneOffset.UTC);
    }

    private static String hash(String secret) {
        return HexFormat.of().formatHex(Sha256.of(secret));
    }

    private static StaffInvitation invitation(ResultSet row, int number) throws SQLException {
        return new StaffInvitation(
                row.getLong("id"),
                new ClassId(row.getLong("class_id")),
                row.getString("name"),
                StaffRole.valueOf(row.getString("role")),
                row.getString("recipient"),
                row.getObject("expires_at", OffsetDateTime.class).toInstant());
    }
}
