/// The output of `faultline advise` as JSON, which `advice.schema.json` describes.
@NullMarked
@NamedInterface("json")
package io.faultline.planning.report.json;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
