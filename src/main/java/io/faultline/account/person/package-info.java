/// The identity of a user: ID, name and role. These values hold no secret and grant no access.
@NullMarked
@NamedInterface("person")
package io.faultline.account.person;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
