package io.faultline.lti;

import io.faultline.account.person.ExternalIdentity;

/// A registered learning platform. One that is not enabled cannot launch Faultline and is sent nothing.
public record Platform(long id, PlatformSettings settings, boolean enabled) {

    public String name() {
        return settings.name();
    }

    ExternalIdentity identityOf(String subject) {
        return new ExternalIdentity(settings.issuer(), subject);
    }
}
