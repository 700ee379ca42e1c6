package io.faultline.account;

import io.faultline.account.person.Person;

/// Proof that somebody showed who they are. Only this room makes one, and [Door] lets in whoever brings one.
/// It is void once the person's sessions have been ended.
public final class Admission {

    private final Person person;
    private final boolean mustChangePassword;
    private final long revocations;

    private Admission(Person person, boolean mustChangePassword, long revocations) {
        this.person = person;
        this.mustChangePassword = mustChangePassword;
        this.revocations = revocations;
    }

    static Admission of(Account account) {
        return new Admission(account.person(), account.mustChangePassword(), account.revocations());
    }

    long revocations() {
        return revocations;
    }

    public Person person() {
        return person;
    }

    /// Until this is done, the person holds no role: every other route and service refuses them.
    public boolean mustChangePassword() {
        return mustChangePassword;
    }
}
