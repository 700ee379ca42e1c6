/// The model of the environment editor: a blueprint as lists of items with fields. The blueprint reader
/// validates every edit. Start at [io.faultline.blueprint.edit.EnvironmentDocument].
@NullMarked
@NamedInterface("edit")
package io.faultline.blueprint.edit;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
