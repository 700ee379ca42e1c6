package io.faultline.account.person;

import java.io.Serializable;

/// Names a person for as long as the database lives.
public record PersonId(long value) implements Serializable {

    public PersonId {
        if (value < 1) {
            throw new IllegalArgumentException("A person ID must be 1 or greater, but was " + value + ".");
        }
    }
}
