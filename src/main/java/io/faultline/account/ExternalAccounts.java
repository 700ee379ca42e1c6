package io.faultline.account;

import io.faultline.account.person.ExternalIdentity;
import io.faultline.account.person.NameCheck;
import io.faultline.account.person.NameScope;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.PersonName;
import io.faultline.account.person.Role;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Finds and creates the accounts of people who sign in elsewhere. The caller has verified the identity.
///
/// An identity has at most one account in each [NameScope]: one as an instructor, and one in each class. Such an
/// account has no password or recovery phrase until one is issued.
@Component
public final class ExternalAccounts {

    private static final int MAX_NAMESAKES = 10_000;
    private static final int MAX_NAME_LENGTH = 90;

    private final JdbcClient sql;
    private final People people;
    private final InstantSource clock;

    ExternalAccounts(JdbcClient sql, People people, InstantSource clock) {
        this.sql = sql;
        this.people = people;
        this.clock = clock;
    }

    public Optional<Admission> find(ExternalIdentity identity, NameScope scope) {
        return accounts(identity).stream()
                .filter(account -> account.scope().equals(scope))
                .findFirst()
                .map(Admission::of);
    }

    /// Returns all accounts of an identity, the oldest first.
    public List<Admission> findAll(ExternalIdentity identity) {
        return accounts(identity).stream().map(Admission::of).toList();
    }

    public List<ExternalIdentity> identitiesOf(PersonId person) {
        return sql.sql("select issuer, subject from external_identity where person_id = ? order by issuer, subject")
                .param(person.value())
                .query((row, _) -> new ExternalIdentity(row.getString("issuer"), row.getString("subject")))
                .list();
    }

    /// Returns whether an account has a password or a recovery phrase.
    public boolean hasSecret(PersonId person) {
        return people.find(person)
                .filter(account -> !account.secretHash().isEmpty())
                .isPresent();
    }

    /// Creates an instructor account in the staff scope, and a learner account in any other. A name that is taken
    /// gets a number, and one that is missing or invalid is replaced.
    public Admission create(ExternalIdentity identity, NameScope scope, String name) {
        Role role = scope.equals(NameScope.STAFF) ? Role.INSTRUCTOR : Role.LEARNER;
        String shortened = name.codePoints()
                .limit(MAX_NAME_LENGTH)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        String base = NameCheck.of(shortened) instanceof NameCheck.Good(var good) ? good.shown() : "Unnamed";
        Account account = IntStream.rangeClosed(1, MAX_NAMESAKES)
                .mapToObj(number -> PersonName.of(number == 1 ? base : base + " (" + number + ")"))
                // The administrator is recognized by name, and is created only after the server accepts requests.
                .filter(candidate -> role != Role.INSTRUCTOR || !candidate.key().equals(FirstInstructor.NAME))
                .filter(candidate -> people.find(scope, candidate.key()).isEmpty())
                .flatMap(unused -> add(scope, unused, role).stream())
                .findFirst()
                .orElseThrow();
        insert(identity, account);
        return Admission.of(account);
    }

    private Optional<Account> add(NameScope scope, PersonName name, Role role) {
        try {
            return Optional.of(people.add(scope, name, role, "", false, clock.instant()));
        } catch (DuplicateKeyException takenMeanwhile) {
            return Optional.empty();
        }
    }

    /// Lets an identity sign in to an existing account.
    ///
    /// @return false if the identity belongs to another account in the same scope, or the account is a guest's
    public boolean link(ExternalIdentity identity, PersonId person) {
        Account account = people.find(person).orElseThrow();
        var existing = find(identity, account.scope());
        if (existing.isEmpty()
                && !account.person().isGuest()
                && !account.person().isLocalProfile()) {
            insert(identity, account);
            return true;
        }
        return existing.filter(other -> other.person().id().equals(person)).isPresent();
    }

    public void unlink(ExternalIdentity identity, PersonId person) {
        sql.sql("delete from external_identity where issuer = ? and subject = ? and person_id = ?")
                .params(identity.issuer(), identity.subject(), person.value())
                .update();
    }

    private void insert(ExternalIdentity identity, Account account) {
        sql.sql("insert into external_identity (issuer, subject, scope, person_id) values (?, ?, ?, ?)")
                .params(
                        identity.issuer(),
                        identity.subject(),
                        account.scope().value(),
                        account.person().id().value())
                .update();
    }

    private List<Account> accounts(ExternalIdentity identity) {
        return sql
                .sql("select person_id from external_identity where issuer = ? and subject = ? order by person_id")
                .params(identity.issuer(), identity.subject())
                .query((row, _) -> new PersonId(row.getLong("person_id")))
                .list()
                .stream()
                .flatMap(id -> people.find(id).stream())
                .toList();
    }
}
