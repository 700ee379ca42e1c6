/// People, roles and sign-in. Start at [Accounts].
///
/// A person is an instructor with a password, or a learner with a four-word return key; names are unique within a
/// [io.faultline.account.person.NameScope]. Whoever shows their secret gets an [Admission], and [Door] makes a session
/// of it; a remembered computer is let in by [Remembrance]. A new secret ends what the old one opened. Every public
/// method of a service here and in the rooms above carries one of the rules [io.faultline.account.access.ForAnyone],
/// [io.faultline.account.access.ForSignedIn], [io.faultline.account.access.ForInstructors] or
/// [io.faultline.account.access.ForNewPassword]; a method without one fails the build.
///
/// This room knows nothing of labs, classes or screens.
@NullMarked
@ApplicationModule(allowedDependencies = {"coordination", "kernel"})
package io.faultline.account;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
