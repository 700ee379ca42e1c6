package io.faultline.course.store;

import io.faultline.account.person.PersonId;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.StaffRole;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The table `class_staff`.
@Component
public final class StaffTable {

    private final JdbcClient sql;

    StaffTable(JdbcClient sql) {
        this.sql = sql;
    }

    public Optional<StaffRole> findRole(ClassId classId, PersonId person) {
        return sql.sql("select role from class_staff where class_id = ? and person_id = ?")
                .params(classId.value(), person.value())
                .query(String.class)
                .optional()
                .map(StaffRole::valueOf);
    }

    public Map<PersonId, StaffRole> findRoles(ClassId classId) {
        var roles = new LinkedHashMap<PersonId, StaffRole>();
        sql.sql("select person_id, role from class_staff where class_id = ? order by person_id")
                .param(classId.value())
                .query(row -> {
                    roles.put(new PersonId(row.getLong("person_id")), StaffRole.valueOf(row.getString("role")));
                });
        return roles;
    }

    public void setRole(ClassId classId, PersonId person, StaffRole role) {
        remove(classId, person);
        sql.sql("insert into class_staff (class_id, person_id, role) values (?, ?, ?)")
                .params(classId.value(), person.value(), role.name())
                .update();
    }

    public void remove(ClassId classId, PersonId person) {
        sql.sql("delete from class_staff where class_id = ? and person_id = ?")
                .params(classId.value(), person.value())
                .update();
    }
}
