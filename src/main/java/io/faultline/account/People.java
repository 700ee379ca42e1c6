package io.faultline.account;

import io.faultline.account.person.NameScope;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.PersonName;
import io.faultline.account.person.Role;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.GeneratedKeyHolder;

/// The table `person`.
final class People {

    private static final String COLUMNS =
            "select id, scope, name, name_key, role, secret_hash, must_change_password, revocations from person";

    private final JdbcClient sql;
    private final AccountTransactions transactions;

    People(JdbcClient sql, AccountTransactions transactions) {
        this.sql = sql;
        this.transactions = transactions;
    }

    Optional<Account> find(NameScope scope, String nameKey) {
        return sql.sql(COLUMNS + " where scope = :scope and name_key = :key")
                .param("scope", scope.value())
                .param("key", nameKey)
                .query(People::account)
                .optional();
    }

    Optional<Account> find(PersonId id) {
        return sql.sql(COLUMNS + " where id = :id")
                .param("id", id.value())
                .query(People::account)
                .optional();
    }

    /// Returns the accounts whose name is this one with a suffix in parentheses, the oldest first.
    List<Account> namesakes(NameScope scope, String nameKey) {
        return sql
                .sql(COLUMNS + " where scope = :scope and name_key like :prefix and name_key <> :key order by id")
                .param("scope", scope.value())
                .param("prefix", nameKey + "%")
                .param("key", nameKey)
                .query(People::account)
                .list()
                .stream()
                .filter(account -> PersonName.keyOf(account.person().name().replaceFirst("\\([^()]*\\)$", ""))
                        .equals(nameKey))
                .toList();
    }

    Optional<Account> findBySignInCode(String codeHash) {
        return sql.sql(COLUMNS + " where sign_in_code_hash = ?")
                .param(codeHash)
                .query(People::account)
                .optional();
    }

    /// Replaces a person's secret or earlier code with a sign-in code.
    void setSignInCode(PersonId id, String codeHash) {
        sql.sql("update person set secret_hash = '', sign_in_code_hash = ? where id = ?")
                .params(codeHash, id.value())
                .update();
    }

    /// Replaces a sign-in code with a secret, and returns false if the code is gone.
    boolean redeemSignInCode(String codeHash, String secretHash) {
        return sql.sql("update person set secret_hash = ?, sign_in_code_hash = null where sign_in_code_hash = ?")
                        .params(secretHash, codeHash)
                        .update()
                == 1;
    }

    List<Person> all(Collection<PersonId> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        return sql
                .sql(COLUMNS + " where id in (:ids) order by name_key, id")
                .param("ids", ids.stream().map(PersonId::value).toList())
                .query(People::account)
                .list()
                .stream()
                .map(Account::person)
                .toList();
    }

    List<String> names(NameScope scope) {
        return sql.sql("select name from person where scope = :scope order by name_key")
                .param("scope", scope.value())
                .query(String.class)
                .list();
    }

    /// Throws Spring's `DuplicateKeyException` when somebody else was quicker with the same name. The caller's
    /// transaction can go on.
    Account add(NameScope scope, PersonName name, Role role, String secretHash, boolean mustChange, Instant now) {
        var keys = new GeneratedKeyHolder();
        transactions.recoverable(() -> sql.sql("""
                        insert into person (scope, name, name_key, role, secret_hash, must_change_password, created_at)
                        values (:scope, :name, :key, :role, :hash, :mustChange, :now)""")
                .param("scope", scope.value())
                .param("name", name.shown())
                .param("key", name.key())
                .param("role", role.name())
                .param("hash", secretHash)
                .param("mustChange", mustChange)
                .param("now", now.atOffset(ZoneOffset.UTC))
                .update(keys, "id"));
        var id = new PersonId(Objects.requireNonNull(keys.getKey()).longValue());
        return new Account(new Person(id, name.shown(), role), scope, name.key(), secretHash, mustChange, 0);
    }

    /// Throws Spring's `DuplicateKeyException` when somebody else has that name. The caller's transaction
    /// can go on.
    void rename(PersonId id, PersonName name) {
        transactions.recoverable(() -> sql.sql("update person set name = :name, name_key = :key where id = :id")
                .param("name", name.shown())
                .param("key", name.key())
                .param("id", id.value())
                .update());
    }

    void delete(PersonId id) {
        sql.sql("delete from person where id = :id").param("id", id.value()).update();
    }

    void newSecret(PersonId id, String secretHash, boolean mustChange) {
        sql.sql("""
                        update person set secret_hash = :hash, must_change_password = :mustChange,
                        sign_in_code_hash = null, password_was_reset = false where id = :id""")
                .param("hash", secretHash)
                .param("mustChange", mustChange)
                .param("id", id.value())
                .update();
    }

    /// Locks a person until the transaction ends, and returns false if the secret is no longer this one.
    boolean lockIfSecretIs(PersonId id, String secretHash) {
        return sql.sql("update person set secret_hash = secret_hash where id = ? and secret_hash = ?")
                        .params(id.value(), secretHash)
                        .update()
                == 1;
    }

    /// Records that the current password comes from [LostPassword]. The next new secret clears the mark.
    void markPasswordReset(PersonId id) {
        sql.sql("update person set password_was_reset = true where id = ?")
                .param(id.value())
                .update();
    }

    boolean wasPasswordReset(PersonId id) {
        return sql.sql("select password_was_reset from person where id = ?")
                .param(id.value())
                .query(Boolean.class)
                .single();
    }

    private static Account account(ResultSet row, int number) throws SQLException {
        var role = Role.valueOf(row.getString("role"));
        return new Account(
                new Person(new PersonId(row.getLong("id")), row.getString("name"), role),
                new NameScope(row.getString("scope")),
                row.getString("name_key"),
                row.getString("secret_hash"),
                row.getBoolean("must_change_password"),
                row.getLong("revocations"));
    }
}
