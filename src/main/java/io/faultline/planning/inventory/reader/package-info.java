/// Reads inventory files. Start at [InventoryReader].
///
/// [InventoryContents] unpacks the files into tables, whether they are sheets, CSV or JSON. A [TableFormat] recognizes
/// a table by its header and reads its rows through [TableCursor], which reports every value that it cannot read.
@NullMarked
@NamedInterface("reader")
package io.faultline.planning.inventory.reader;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
