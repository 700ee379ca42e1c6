package io.faultline.oidc;

import io.faultline.account.Accounts;
import io.faultline.account.CurrentPerson;
import io.faultline.account.ExternalAccounts;
import io.faultline.account.Guesses;
import io.faultline.account.access.ForAnyone;
import io.faultline.account.access.ForSignedIn;
import io.faultline.account.person.ExternalIdentity;
import io.faultline.account.person.NameScope;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.ExternalEnrollment;
import io.faultline.course.access.ExternalEnrollment.Result;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Identity;
import io.faultline.course.classes.JoinCode;
import io.faultline.oidc.AccountChoices.Choice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// Finds, creates and links the accounts of people whom the provider has verified.
///
/// An instructor account that has no other way to sign in requires the instructor claim at every sign-in. One that
/// has a password does not, because it was not granted by the claim.
@Service
@ConditionalOnBean(OidcSettings.class)
public class OrganizationAccounts {

    /// Whether the caller's account is linked to an organization account.
    public enum LinkStatus {
        NOT_LINKED,
        LINKED,
        /// Linked, and unlinking would leave no way to sign in.
        ONLY_SIGN_IN
    }

    private final OidcSettings settings;
    private final ExternalAccounts external;
    private final ExternalEnrollment enrollment;
    private final Accounts accounts;
    private final Guesses rateLimiter;
    private final CurrentPerson current;
    private final TransactionOperations transactions;

    OrganizationAccounts(
            OidcSettings settings,
            ExternalAccounts external,
            ExternalEnrollment enrollment,
            Accounts accounts,
            Guesses rateLimiter,
            CurrentPerson current,
            TransactionOperations transactions) {
        this.settings = settings;
        this.external = external;
        this.enrollment = enrollment;
        this.accounts = accounts;
        this.rateLimiter = rateLimiter;
        this.current = current;
        this.transactions = transactions;
    }

    /// Returns the text of the sign-in button.
    @ForAnyone
    public String label() {
        return settings.label();
    }

    @ForAnyone
    public AccountChoices choices(VerifiedUser user) {
        var available = new ArrayList<Choice>();
        var notices = new ArrayList<String>();
        var staff = external.find(user.identity(), NameScope.STAFF).map(admission -> admission.person());
        if (user.instructorClaim() == InstructorRule.Outcome.MATCH
                || staff.filter(person -> hasOtherSignIn(person.id())).isPresent()) {
            available.add(new Choice(staff.map(Person::name).orElse(user.name()), Optional.empty()));
        } else if (user.instructorClaim() == InstructorRule.Outcome.OMITTED) {
            notices.add("Your organization did not send your groups, probably because there are too many. "
                    + "If you are an instructor, contact the server administrator.");
        } else if (staff.isPresent()) {
            notices.add("Your organization no longer lists you as an instructor. Your classes have been kept. "
                    + "Contact the server administrator.");
        }
        for (var admission : external.findAll(user.identity()).reversed()) {
            Person learner = admission.person();
            if (learner.isInstructor()) {
                continue;
            }
            for (CourseClass joined : enrollment.classesOf(learner.id())) {
                if (enrollment.isEnrolled(joined.id(), learner.id())) {
                    available.add(new Choice(learner.name(), Optional.of(joined)));
                } else {
                    notices.add("You have been removed from the class “" + joined.name() + "”.");
                }
            }
        }
        return new AccountChoices(List.copyOf(available), List.copyOf(notices));
    }

    /// Admits the user to one of their [#choices], if it is still available.
    @ForAnyone
    public Result admit(VerifiedUser user, Choice choice) {
        var confirmed = choices(user).available().stream()
                .filter(available -> available.classId().equals(choice.classId()))
                .findFirst();
        if (confirmed.isEmpty()) {
            return new Result.Refused("This account is no longer available. Contact your instructor.");
        }
        boolean mayCreateClasses = user.instructorClaim() == InstructorRule.Outcome.MATCH;
        return confirmed
                .get()
                .courseClass()
                .map(joined -> admitLearner(user, joined))
                .orElseGet(() -> new Result.Admitted(
                        enrollment.admitInstructor(user.identity(), user.name(), mayCreateClasses)));
    }

    /// Enrolls the user in the class with this code, or admits them to the account that they have in it.
    ///
    /// @param address the client's address; wrong codes count against the same limit as on the join page
    @ForAnyone
    public Result join(VerifiedUser user, String typedCode, String address) {
        var from = Guesses.Target.address(address);
        var wait = rateLimiter.begin(from);
        if (wait.isPresent()) {
            return new Result.Refused("Too many failed attempts. Wait " + wait.getAsInt() + " s, then try again.");
        }
        Optional<CourseClass> found = JoinCode.read(typedCode).flatMap(enrollment::findClass);
        if (found.isEmpty()) {
            return new Result.Refused("No class has this code. A class code has six characters, such as K4R-DV7. "
                    + "Ask your instructor whether it has changed.");
        }
        rateLimiter.right(from);
        CourseClass into = found.get();
        if (into.rosterOnly() && external.find(user.identity(), into.scope()).isEmpty()) {
            return new Result.Refused("This class is limited to its roster. Sign in with the personal details from "
                    + "your instructor first, then link your organization account on the Account page.");
        }
        return admitLearner(user, into);
    }

    @ForSignedIn
    public LinkStatus linkStatus() {
        PersonId caller = current.require().id();
        if (linkedIdentities(caller).isEmpty()) {
            return LinkStatus.NOT_LINKED;
        }
        return hasOtherSignIn(caller) ? LinkStatus.LINKED : LinkStatus.ONLY_SIGN_IN;
    }

    /// Lets the user sign in to the caller's account.
    ///
    /// @return false if either of them is linked to somebody else, or the caller is a guest
    @ForSignedIn
    public boolean link(VerifiedUser user) {
        PersonId caller = current.require().id();
        try {
            return linkedIdentities(caller).stream().allMatch(user.identity()::equals)
                    && external.link(user.identity(), caller);
        } catch (DuplicateKeyException linkedMeanwhile) {
            return linkedIdentities(caller).contains(user.identity());
        }
    }

    /// Removes the caller's link and ends their other sessions, which the organization account may have opened.
    ///
    /// @return false unless the status was [LinkStatus#LINKED]
    @ForSignedIn
    public boolean unlink() {
        if (linkStatus() != LinkStatus.LINKED) {
            return false;
        }
        PersonId caller = current.require().id();
        transactions.executeWithoutResult(_ -> {
            linkedIdentities(caller).forEach(identity -> external.unlink(identity, caller));
            accounts.signOutElsewhere();
        });
        return true;
    }

    /// Stores no email address: a roster import would match rows by it, and the provider does not vouch for it.
    private Result admitLearner(VerifiedUser user, CourseClass into) {
        return enrollment.admitLearner(into, user.identity(), user.name(), Identity.NONE);
    }

    private List<ExternalIdentity> linkedIdentities(PersonId person) {
        return external.identitiesOf(person).stream().filter(this::isOurs).toList();
    }

    /// Returns whether the account has a password or recovery phrase, or is known to a learning platform.
    private boolean hasOtherSignIn(PersonId person) {
        return external.hasSecret(person)
                || !external.identitiesOf(person).stream().allMatch(this::isOurs);
    }

    private boolean isOurs(ExternalIdentity identity) {
        return identity.issuer().equals(settings.issuer());
    }
}
