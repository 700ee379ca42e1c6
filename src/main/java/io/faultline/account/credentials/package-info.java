/// Generates and validates the text of passwords, recovery phrases and sign-in codes. It stores nothing.
@NullMarked
@NamedInterface("credentials")
package io.faultline.account.credentials;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
