/// Shows, prints and saves a [io.faultline.planning.report.Report]. Start at [ReportPane].
@NullMarked
package io.faultline.ui.report;

import org.jspecify.annotations.NullMarked;
