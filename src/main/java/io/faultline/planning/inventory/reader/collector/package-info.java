/// Reads the file that `Get-FaultlineInventory.ps1` writes. Start at [CollectorReader].
///
/// The script records what Windows reports, and this package interprets it.
@NullMarked
package io.faultline.planning.inventory.reader.collector;

import org.jspecify.annotations.NullMarked;
