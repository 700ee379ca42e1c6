/// The pages on which users build their own environments. Start at
/// [io.faultline.ui.builder.EnvironmentListView].
@NullMarked
package io.faultline.ui.builder;

import org.jspecify.annotations.NullMarked;
