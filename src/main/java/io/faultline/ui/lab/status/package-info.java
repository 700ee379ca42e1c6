/// The advisor beside a running cluster: what it would survive now, with Show me and Fix.
@NullMarked
package io.faultline.ui.lab.status;

import org.jspecify.annotations.NullMarked;
