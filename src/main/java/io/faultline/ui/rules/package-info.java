/// The rule catalog at `rules`, and the links and cards with which other pages show a rule. Start at [RuleCatalogView].
@NullMarked
package io.faultline.ui.rules;

import org.jspecify.annotations.NullMarked;
