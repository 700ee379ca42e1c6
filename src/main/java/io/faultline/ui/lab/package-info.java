/// The lab bench: one attempt on one screen. Start at [io.faultline.ui.lab.BenchScreen]: it subscribes to the workbench
/// once and hands each [io.faultline.ui.lab.pane.Glance] to the panes of the bench.
///
/// ```
///                 the bench, here                  puts panes together
///   text   map   time   console   inspector        panes, which do not know each other
///            moves          menus                  what several panes show and offer
///                           forms
///                           actions
///                           wizards
///            pane           words                  what all panes share
/// ```
@NullMarked
package io.faultline.ui.lab;

import org.jspecify.annotations.NullMarked;
