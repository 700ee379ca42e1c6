/// Copies tables between H2 and PostgreSQL, in either direction, and compares them. The tables are found
/// through JDBC metadata, so a new table needs no code here. Start at
/// [io.faultline.database.copy.TableCopier].
@NullMarked
package io.faultline.database.copy;

import org.jspecify.annotations.NullMarked;
